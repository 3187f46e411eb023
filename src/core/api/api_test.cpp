// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/endpoints.hpp"
#include "api/functions/functions.hpp"
#include "api/node_fixture.hpp"
#include "api/records/documents.hpp"
#include "api/request.hpp"
#include "api/respond.hpp"
#include "base/base64url.hpp"
#include "chain/test_network.hpp"
#include "engine/engine.hpp"
#include "ledger/members.hpp"
#include "tests/keys/test_keys.hpp"

namespace api {

using base::Fault;
using base::Json;

TEST(Respond, finds_a_function_in_a_block_that_also_contains_votes) {
    chain::TestNetwork net;
    while (net.chain->tip()->height().value < 4) ASSERT_TRUE(net.mine({}).has_value());
    const auto block =
        net.mine({net.vote("founder", *net.chain->tip()),
                  net.register_function_tx(chain::TestNetwork::note_payload(2, false), 5)});
    ASSERT_EQ((*block)->receipts.size(), 2U);
    const auto found = function_document(**block, "note", 2);
    ASSERT_TRUE(found.has_value());
    EXPECT_NE(found->find("token"), nullptr);
}

TEST(Respond, does_not_list_retired_functions) {
    TestNode node;
    const auto functions = [&] {
        return *base::parse_json(node.get("/v1/network").body)->find("functions");
    };
    EXPECT_EQ(functions(), (Json{Json::Array{"deny", "note"}}));
    const auto retire = Json::object({{"action", "retire_function"}, {"name", "note"}});
    ASSERT_TRUE(node.net.mine({node.net.tx("founder", 5, {retire})}).has_value());
    const auto effects =
        node.engine.step(engine::BlockRestored{node.net.chain->tip()->content}, node.net.now);
    node.view = std::get<engine::PublishView>(effects.back()).view;
    EXPECT_EQ(functions(), (Json{Json::Array(1, Json{"deny"})}));
}

TEST(Respond, suggests_a_collection_if_the_requested_one_does_not_exist) {
    TestNode node;
    for (const char* path : {"/v1/state/note", "/v1/state/note/S001"}) {
        const auto answer = node.get(path);
        EXPECT_EQ(answer.status, 404) << path;
        EXPECT_THAT(answer.body, testing::HasSubstr("called note. Did you mean notes?"));
    }
    EXPECT_EQ(node.get("/v1/state/epochs").body, "{}\n") << "a collection without records";
    EXPECT_THAT(node.get("/v1/state/notes/none").body, testing::HasSubstr("no such record"));
}

TEST(Endpoints, are_described_and_have_distinct_paths) {
    std::set<std::string> names;
    for (const auto& endpoint : endpoints()) {
        EXPECT_TRUE(endpoint.path.starts_with('/')) << endpoint.path;
        EXPECT_TRUE(endpoint.summary.ends_with('.')) << endpoint.path;
        std::string name{endpoint.method};
        // Parameters with different names match the same requests.
        for (std::size_t i = 0; i < endpoint.path.size(); ++i) {
            name += endpoint.path[i];
            if (endpoint.path[i] == '{') i = endpoint.path.find('}', i);
        }
        EXPECT_TRUE(names.insert(name).second) << endpoint.path;
    }
}

TEST(Respond, names_the_allowed_methods_if_the_method_is_wrong) {
    const TestNode node;
    for (const auto& [method, path, allowed] :
         std::vector<std::array<std::string, 3>>{{"DELETE", "/v1/state/wallets", "GET, HEAD"},
                                                 {"POST", "/.well-known/jwks.json", "GET, HEAD"},
                                                 {"POST", "/", "GET, HEAD"},
                                                 {"GET", "/v1/tokens", "POST"}}) {
        const auto response = node.request(method, path);
        EXPECT_EQ(response.status, 405) << path;
        EXPECT_EQ(response.headers.at(0), (std::pair<std::string, std::string>{"Allow", allowed}));
    }
    EXPECT_EQ(node.request("HEAD", "/v1/state/wallets").status, 200);
    EXPECT_THAT(node.get("/v1/pol").body, testing::HasSubstr("No such endpoint: GET /v1/pol"));
}

TEST(Respond, leaves_the_page_and_the_tracker_to_the_node) {
    const TestNode node;
    const auto get = [&](const std::string& path) {
        return node.send({"GET", path, "", "", "127.0.0.1", "h", true});
    };
    EXPECT_EQ(std::get<PageFile>(get("/")).name, "index.html");
    EXPECT_EQ(std::get<PageFile>(get("/app/main.js")).name, "main.js");
    EXPECT_TRUE(std::holds_alternative<TrackerRequest>(get("/announce")));
}

TEST(Respond, shares_only_responses_that_depend_on_nothing_but_the_state) {
    const auto shared = [](const std::string& method, const std::string& path) {
        return depends_only_on_state({method, path, "", "", "127.0.0.1", "h", true});
    };
    for (const char* path : {"/v1/state/wallets", "/v1/state/notes/k", "/v1/blocks", "/v1/blocks/1",
                             "/.well-known/jwks.json"})
        EXPECT_TRUE(shared("GET", path) && shared("HEAD", path)) << path;
    for (const char* path : {"/", "/v1/status", "/v1/network", "/v1/wallets/x", "/v1/none", "%"})
        EXPECT_FALSE(shared("GET", path)) << path;
    EXPECT_FALSE(shared("POST", "/v1/state/wallets"));
    EXPECT_FALSE(shared("POST", "/v1/tokens"));
}

TEST(Respond, shows_the_state_the_node_and_its_files) {
    TestNode node;
    const auto bob = base::text(node.net.key("bob").id());
    const auto entry = node.view->tip->receipts.at(0).id.hex();
    const auto head = node.view->tip->id().hex();
    EXPECT_EQ(node.get("/v1/state/notes/k").body, "\"Zoë\"\n");
    EXPECT_EQ(node.get("/v1/state/notes").status, 404);
    EXPECT_THAT(node.get("/v1/state/notes").body, testing::HasSubstr("GET /v1/records/notes"));
    for (const auto& path : std::vector<std::string>{
             "/healthz", "/v1/state/wallets", "/v1/network", "/v1/status", "/v1/blocks/0",
             "/v1/blocks/3", "/v1/blocks/" + head, "/v1/transactions/" + entry,
             "/v1/wallets/" + bob, "/v1/torrents/a.torrent"})
        EXPECT_EQ(node.get(path).status, 200) << path;
    EXPECT_EQ(*base::parse_json(node.get("/v1/wallets/" + bob).body)->find("next_seq")->integer(),
              2);
    const auto torrent = node.get("/v1/torrents/a.torrent").body;
    EXPECT_NE(torrent.find("8:announce27:http://127.0.0.1:1/announce"), std::string::npos);
}

TEST(Respond, shows_the_best_chain_and_its_branches) {
    TestNode node;
    const auto chain = [&] { return *base::parse_json(node.get("/v1/chain").body); };
    const auto at = [](const Json& json, const char* place, const char* member) {
        return *json.find(place)->find(member);
    };
    const auto before = chain();
    EXPECT_EQ(at(before, "head", "id"), Json{node.view->tip->id().hex()});
    EXPECT_EQ(at(before, "final", "height"), Json{0});
    EXPECT_EQ(at(before, "justified", "height"), Json{0});
    EXPECT_TRUE(before.find("branches")->array()->empty());
    std::int64_t work = 0;
    for (const auto* block = node.view->tip.get(); block != nullptr; block = block->parent.get())
        work += block->header().difficulty;
    EXPECT_EQ(at(before, "head", "work"), Json{std::to_string(work)});

    // Two blocks after the parent of the head have more work than the head.
    const auto parent = node.view->tip->parent;
    auto other = parent;
    for (int i = 0; i < 2; ++i) {
        const auto added = node.net.add(node.net.block_on(other, {}));
        ASSERT_TRUE(added.has_value());
        other = *added;
        node.restore(*other);
    }
    const auto forked = chain();
    EXPECT_EQ(at(forked, "head", "id"), Json{other->id().hex()});
    ASSERT_EQ(forked.find("branches")->array()->size(), 1U);
    const Json& branch = forked.find("branches")->array()->front();
    EXPECT_EQ(*branch.find("id"), *before.find("head")->find("id"));
    EXPECT_EQ(*branch.find("work"), *before.find("head")->find("work"));
    EXPECT_EQ(*branch.find("blocks"), Json{1});
    EXPECT_EQ(at(branch, "fork", "id"), Json{parent->id().hex()});
    EXPECT_EQ(at(branch, "fork", "height"), Json{2});
}

TEST(Respond, shows_a_transaction_as_final_if_its_block_is_final) {
    TestNode node;
    const auto entry = node.view->tip->receipts.at(0).id.hex();
    const auto is_final = [&](const engine::View& view) {
        const auto answer =
            respond({"GET", "/v1/transactions/" + entry, "", "", "127.0.0.1", "h", true}, view, {});
        return *base::parse_json(std::get<Response>(answer).body)->find("final");
    };
    EXPECT_EQ(is_final(*node.view), Json{false});
    auto view = *node.view;
    view.final = view.tip->parent;
    EXPECT_EQ(is_final(view), Json{false});
    view.final = view.tip;
    EXPECT_EQ(is_final(view), Json{true});
}

TEST(Respond, finds_a_wallet_by_its_id_and_by_its_current_key) {
    TestNode node;
    const auto bob = base::text(node.net.key("bob").id());
    const auto dave = base::text(node.net.key("dave").id());
    EXPECT_EQ(node.get("/v1/wallets/" + dave).status, 404);
    const auto action = node.net.set_key("bob", "dave");
    ASSERT_TRUE(node.net.mine({node.net.tx("bob", 2, {action})}).has_value());
    node.restore(*node.net.chain->tip());
    const auto answer = base::parse_json(node.get("/v1/wallets/" + dave).body);
    EXPECT_EQ(*answer->find("id"), Json{bob});
    EXPECT_EQ(*answer->find("kid"), Json{dave});
    EXPECT_EQ(*answer->find("next_seq"), Json{3});
    EXPECT_EQ(node.get("/v1/wallets/" + bob).body, node.get("/v1/wallets/" + dave).body);
}

TEST(Respond, lists_1_to_50_blocks_newest_first) {
    TestNode node;
    const auto list = [&](const std::string& query) { return node.get("/v1/blocks", query); };
    const auto heights = [&](const std::string& query) {
        std::vector<std::int64_t> out;
        const auto json = base::parse_json(list(query).body);
        for (const Json& block : *json->find("blocks")->array())
            out.push_back(*block.find("height")->integer());
        return out;
    };
    using Heights = std::vector<std::int64_t>;
    EXPECT_EQ(heights(""), (Heights{3, 2, 1, 0}));
    EXPECT_EQ(heights("from=2&count=2"), (Heights{2, 1}));
    EXPECT_EQ(heights("from=900&count=1"), (Heights{3}));
    EXPECT_EQ(heights("from=0&count=50"), (Heights{0}));
    const auto json = base::parse_json(list("count=1").body);
    const Json& head = (*json->find("blocks")->array())[0];
    EXPECT_EQ(*head.find("id")->string(), node.view->tip->id().hex());
    EXPECT_EQ(*head.find("entries")->integer(), 1);
    for (const char* bad : {"count=0", "count=51", "count=x", "from=-1", "from="})
        EXPECT_EQ(list(bad).status, 400) << bad;
}

TEST(Respond, shows_the_public_key_of_each_wallet_as_a_jwk_set) {
    TestNode node;
    const auto answer = node.get("/.well-known/jwks.json");
    EXPECT_EQ(answer.status, 200);
    EXPECT_EQ(answer.type, "application/jwk-set+json");
    const auto set = base::parse_json(answer.body);
    ASSERT_TRUE(set.has_value());
    std::map<std::string, std::string> found;  // kid -> n
    for (const Json& key : *set->find("keys")->array()) {
        EXPECT_TRUE(base::has_members(key, {"alg", "e", "kid", "kty", "n", "use"}));
        EXPECT_EQ(*key.find("alg")->string(), "RS256");
        EXPECT_EQ(*key.find("e")->string(), "AQAB");
        EXPECT_EQ(*key.find("kty")->string(), "RSA");
        EXPECT_EQ(*key.find("use")->string(), "sig");
        found[*key.find("kid")->string()] = *key.find("n")->string();
    }
    std::map<std::string, std::string> registered;
    for (const char* name : {"founder", "alice", "bob"}) {
        const auto& key = node.net.key(name);
        registered[base::text(key.id())] = base::base64url(key.modulus());
    }
    EXPECT_EQ(found, registered);
    EXPECT_EQ(node.get("/.well-known/none").status, 404);
}

TEST(Documents, limits_the_number_of_keys_in_a_jwk_set) {
    const ledger::State none;
    ledger::Overlay changes{&none};
    for (std::size_t i = 0; i <= kJwksKeysMax; ++i) {
        // Keys that look like those of the ROCA vulnerability are refused: try the next number.
        for (std::size_t n = i * 64 + 1;; n += 2) {
            std::string modulus(256, '\x80');
            for (std::size_t at = 0; at < 4; ++at)
                modulus[255 - at] = static_cast<char>(n >> (8 * at) & 255U);
            const auto key = jose::PublicKey::from_modulus(modulus);
            if (!key) continue;
            ASSERT_TRUE(ledger::add_wallet(changes, *key, "many", {}).has_value());
            break;
        }
    }
    const auto state = none.with(changes.diff());
    ASSERT_EQ(state.collection("wallets").size(), kJwksKeysMax + 1);
    EXPECT_EQ(jwks_document(state).find("keys")->array()->size(), kJwksKeysMax);
}

TEST(Respond, distinguishes_unknown_paths_from_malformed_ones) {
    TestNode node;
    for (const auto& path : {"/v1", "/v1/nothing", "/v1/blocks/4", "/v1/state/notes/none",
                             "/v1/state/NOTES", "/v1/torrents/b.torrent", "/v2/state"})
        EXPECT_EQ(node.get(path).status, 404) << path;
    for (const auto& path : {"/v1/blocks/xyz", "/v1/wallets/xyz", "/v1/transactions/xyz",
                             "/v1/state/%zz", "/1/2/3/4/5/6/7/8/9"})
        EXPECT_EQ(node.get(path).status, 400) << path;
    const auto body = base::parse_json(node.get("/v1/blocks/xyz").body);
    EXPECT_EQ(*body->find("rule")->string(), base::rule(Fault::bad_hex).number);
}

TEST(Respond, passes_valid_commands_to_the_engine) {
    TestNode node;
    Request post{"POST", "/v1/tokens", "", "a.b.c\n", "127.0.0.1", "h", true};
    EXPECT_EQ(std::get<Response>(node.send(post)).status, 415);
    post.content_type = "application/jwt";
    auto answer = node.send(post);
    EXPECT_EQ(std::get<SubmitToken>(std::get<Command>(answer)).token, "a.b.c");
    post.body = std::string(64 * 1024 + 1, 'a');
    EXPECT_EQ(std::get<Response>(node.send(post)).status, 413);
    post = {"POST", "/v1/exports", "", "{\"from\":0,\"to\":2}", "127.0.0.1", "h", true};
    EXPECT_EQ(std::get<Response>(node.send(post)).status, 401) << "loopback proves nothing";
    post.caller.has_api_key = true;
    EXPECT_EQ(std::get<Response>(node.send(post)).status, 415);
    post.content_type = "application/json; charset=utf-8";
    answer = node.send(post);
    EXPECT_EQ(std::get<ExportBlocks>(std::get<Command>(answer)).to.value, 2);
    for (const char* body : {"{}", "", R"({"from":0,"to":"2"})"}) {
        post.body = body;
        const auto refusal = std::get<Response>(node.send(post));
        EXPECT_EQ(refusal.status, 400) << body;
        EXPECT_THAT(refusal.body, testing::HasSubstr("The body must be")) << body;
    }
}

TEST(Documents, keep_the_error_messages_of_the_prototype) {
    EXPECT_EQ(sentence({Fault::unknown_action, "delete_all"}), "Unknown action: delete_all");
    EXPECT_EQ(sentence({Fault::token_expired, ""}), "Token has expired");
    EXPECT_EQ(sentence({Fault::bad_signature, ""}), "Failed to verify the JWT signature.");
    EXPECT_TRUE(sentence({Fault::protected_header, ""}).starts_with("Invalid token"));
    EXPECT_EQ(refused(Fault::seq_used).status, 409);
    EXPECT_EQ(refused(Fault::pool_full).status, 503);
    EXPECT_EQ(refused(Fault::bad_signature).status, 422);
    EXPECT_EQ(refused(Fault::protected_header).status, 400);
}

}  // namespace api
