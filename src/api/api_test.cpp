// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/documents.hpp"
#include "api/endpoints.hpp"
#include "api/functions.hpp"
#include "api/request.hpp"
#include "api/respond.hpp"
#include "api/tracker.hpp"
#include "base/base64url.hpp"
#include "base/bencode.hpp"
#include "base/torrent.hpp"
#include "chain/proof_token.hpp"
#include "chain/test_network.hpp"
#include "engine/engine.hpp"
#include "ledger/members.hpp"
#include "tests/keys/test_keys.hpp"

namespace api {

using base::Fault;
using base::Json;

namespace {

/// A chain with one note, as the HTTP API of a node shows it.
struct TestNode {
    chain::TestNetwork net;
    engine::Engine engine{{}, net.chain->genesis()};
    std::shared_ptr<const engine::View> view;
    NodeInfo info;

    TestNode() {
        EXPECT_TRUE(net.mine({net.tx("bob", 1, {chain::note("Zoë")})}).has_value());
        for (std::int64_t h = 1; h <= 3; ++h) restore(*net.chain->tip()->ancestor({h}));
        info.torrent_files["a.torrent"] = base::torrent_v2("a", "content").text;
    }
    void restore(const chain::ValidBlock& block) {
        const auto effects = engine.step(engine::BlockRestored{block.content}, net.now);
        view = std::get<engine::PublishView>(effects.back()).view;
    }
    /// Mines blocks with the founder's votes until the block at this height is final.  Shows them
    /// without the engine.
    void make_final(std::int64_t height) {
        while (net.chain->tip()->finality.final.value < height) {
            const auto& tip = *net.chain->tip();
            const bool is_checkpoint = tip.height().value % 4 == 0;
            const auto votes =
                is_checkpoint ? std::vector{net.vote("founder", tip)} : std::vector<std::string>{};
            ASSERT_TRUE(net.mine(votes).has_value());
        }
        auto next = *view;
        next.tip = net.chain->tip();
        view = std::make_shared<const engine::View>(std::move(next));
    }
    [[nodiscard]] Outcome send(const Request& request) const {
        return respond(request, *view, info);
    }
    [[nodiscard]] Response get(const std::string& path, const std::string& query = "") const {
        return request("GET", path, query);
    }
    [[nodiscard]] Response request(const std::string& method, const std::string& path,
                                   const std::string& query = "") const {
        const auto outcome = send({method, path, query, "", "127.0.0.1", "127.0.0.1:1", true});
        EXPECT_TRUE(std::holds_alternative<Response>(outcome)) << path;
        return std::get<Response>(outcome);
    }
};

/// Signs the payload that this request returns, and checks the proof.
chain::CheckedProof request_proof(TestNode& node, const std::string& path,
                                  const std::string& query = "") {
    const auto answer = node.get(path, query);
    EXPECT_EQ(answer.status, 200) << path << query << answer.body;
    auto& bob = node.net.signer("bob");
    const auto token =
        jose::sign_token(bob, jose::Typ::proof,
                         chain::proof_payload(*base::parse_json(answer.body), bob.key(), {1}));
    jose::Verifier verifier;
    auto proof = chain::check_proof(token, verifier);
    EXPECT_TRUE(proof.has_value()) << path << query;
    return std::move(*proof);
}

}  // namespace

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
    EXPECT_EQ(std::get<PageFile>(get("/")), PageFile::html);
    EXPECT_EQ(std::get<PageFile>(get("/page.css")), PageFile::css);
    EXPECT_EQ(std::get<PageFile>(get("/page.js")), PageFile::js);
    EXPECT_TRUE(std::holds_alternative<TrackerRequest>(get("/announce")));
}

TEST(Respond, shares_only_responses_that_depend_on_nothing_but_the_state) {
    const auto shared = [](const std::string& method, const std::string& path) {
        return depends_only_on_state({method, path, "", "", "127.0.0.1", "h", true});
    };
    for (const char* path : {"/v1/state/wallets", "/v1/state/notes/k", "/v1/blocks", "/v1/blocks/1",
                             "/v1/history/notes/k", "/.well-known/jwks.json"})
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

TEST(Respond, proves_records_missing_records_and_transactions) {
    TestNode node;
    const auto entry = node.view->tip->receipts.at(0);
    node.make_final(8);
    const auto values = [&](const std::string& path, const std::string& query = "") {
        std::map<std::string, std::optional<std::string>> found;
        const auto proof = request_proof(node, path, query).proof;
        for (const auto& record : std::get<std::vector<chain::RecordProof>>(proof.facts))
            found[record.key.collection + '/' + record.key.key] = record.text;
        return found;
    };
    using Values = std::map<std::string, std::optional<std::string>>;
    EXPECT_EQ(values("/v1/proofs/notes/k"), (Values{{"notes/k", "\"Zoë\""}}));
    EXPECT_EQ(values("/v1/proofs/notes/k", "at=2"), (Values{{"notes/k", std::nullopt}}));
    EXPECT_EQ(values("/v1/proofs", "record=notes/k&record=notes%2Fa%2Fb&at=final&start=4"),
              (Values{{"notes/a/b", std::nullopt}, {"notes/k", "\"Zoë\""}}));
    const auto receipt = request_proof(node, "/v1/proofs/" + entry.id.hex());
    EXPECT_EQ(std::get<chain::ReceiptProof>(receipt.proof.facts).line, ledger::receipt_line(entry));
}

TEST(Respond, begins_proofs_with_the_block_that_the_verifier_knows) {
    TestNode node;
    node.make_final(8);
    const auto& tip = *node.view->tip;
    for (const std::int64_t start : {0, 3, 8}) {
        const auto proof =
            request_proof(node, "/v1/proofs/notes/k", "start=" + std::to_string(start));
        EXPECT_EQ(proof.start, (ledger::Checkpoint{{start}, tip.ancestor({start})->id()}));
    }
}

TEST(Respond, refuses_to_prove_what_is_not_final_or_does_not_exist) {
    TestNode node;
    const auto entry = node.view->tip->receipts.at(0).id.hex();
    EXPECT_EQ(node.get("/v1/proofs/" + entry).status, 409);
    node.make_final(8);
    std::string many;
    for (std::size_t i = 0; i <= chain::kProofRecordsMax; ++i) many += "&record=notes/k";
    for (const auto& [path, query, status] : std::vector<std::tuple<std::string, std::string, int>>{
             {"/v1/proofs/notes/k", "at=9", 409},
             {"/v1/proofs/notes/k", "start=9", 409},
             {"/v1/succession", "from=9", 409},
             {"/v1/proofs/notes/k", "at=x", 400},
             {"/v1/proofs/notes/k", "at=-1", 400},
             {"/v1/proofs/notes/k", "at=", 400},
             {"/v1/proofs/notes/k", "start=x", 400},
             {"/v1/succession", "from=x", 400},
             {"/v1/proofs", "", 400},
             {"/v1/proofs", "record=notes", 400},
             {"/v1/proofs", "record=notes/%zz", 400},
             {"/v1/proofs", many, 400},
             {"/v1/proofs", "record=notes/", 404},
             {"/v1/proofs", "record=notes/k&record=note/k", 404},
             {"/v1/proofs/No/k", "", 404},
             {"/v1/proofs/abc", "", 400},
             {"/v1/proofs/" + std::string(64, '0'), "", 404}})
        EXPECT_EQ(node.get(path, query).status, status) << path << query;
}

TEST(Respond, shows_the_succession_of_witnesses_from_a_final_block_on) {
    TestNode node;
    node.make_final(8);
    const auto all = *base::parse_json(node.get("/v1/succession").body);
    EXPECT_TRUE(base::has_members(all, {"final", "keys", "start", "steps"}));
    const Json& last = all.find("steps")->array()->back();
    EXPECT_EQ(*last.find("source")->find("height"), Json{8});
    const auto none = *base::parse_json(node.get("/v1/succession", "from=8").body);
    EXPECT_TRUE(base::has_members(none, {"start"}));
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

TEST(Respond, shows_all_versions_of_a_record) {
    TestNode node;
    EXPECT_TRUE(node.net.mine({}).has_value());
    EXPECT_TRUE(node.net.mine({node.net.tx("bob", 2, {chain::note("Zoë Ünal")})}).has_value());
    node.view = [&] {
        auto view = *node.view;
        view.tip = node.net.chain->tip();
        return std::make_shared<const engine::View>(std::move(view));
    }();
    const auto asks = [&](const std::string& key, const std::string& query) {
        const auto answer = node.get("/v1/history/notes/" + key, query);
        std::string all;
        const auto json = base::parse_json(answer.body);
        if (answer.status != 200) return std::to_string(answer.status);
        for (const Json& version : *json->find("versions")->array())
            all += std::to_string(*version.find("height")->integer()) + ' ' +
                   *version.find("value")->string() + "; ";
        return all;
    };
    EXPECT_EQ(asks("k", ""), "5 Zoë Ünal; 3 Zoë; ");
    EXPECT_EQ(asks("k", "from=4"), "3 Zoë; ");
    EXPECT_EQ(asks("k", "from=2"), "");
    EXPECT_EQ(asks("none", ""), "");
    EXPECT_EQ(asks("k", "from=x"), "400");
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

TEST(Request, percent_decoding_reverses_encoding_and_rejects_invalid_escapes) {
    for (const std::string text : {"", "plain", "P001/abc", "Zoë 学生", "100%"})
        EXPECT_EQ(percent_decode(percent_encode(text)).value(), text);
    for (const char* bad : {"%", "%1", "%zz", "a%2"})
        EXPECT_EQ(percent_decode(bad).fault(), Fault::bad_hex) << bad;
    EXPECT_EQ(split_path("/a/b%2Fc").value(), (std::vector<std::string>{"a", "b/c"}));
    EXPECT_EQ(query_value("a=1&b=%20&a=2", "b"), " ");
    EXPECT_EQ(query_value("a=1", "c"), std::nullopt);
    EXPECT_EQ(query_values("a=1&b=2&a=%2F&a", "a").value(), (std::vector<std::string>{"1", "/"}));
    EXPECT_EQ(query_values("a=1&a=%zz", "a").fault(), Fault::bad_hex);
}

TEST(Tracker, lists_the_node_first_and_then_a_limited_number_of_peers) {
    Tracker tracker;
    const std::string hash(20, 'h');
    tracker.set_torrents({hash});
    const auto ask = [&](const std::string& query, const std::string& client = "10.0.0.1",
                         std::int64_t now = 0) {
        return base::parse_bencode(tracker.announce({query, client, "127.0.0.1", 6881, {now}}));
    };
    const std::string good = "info_hash=hhhhhhhhhhhhhhhhhhhh&peer_id=pppppppppppppppppppp&port=";
    EXPECT_EQ(*ask(good + "5000")->find("peers")->bytes(), std::string("\x7F\0\0\1\x1A\xE1", 6));
    EXPECT_EQ(ask(good + "5001&compact=0")->find("peers")->list()->size(), 2U);
    (void)ask(good + "5000&event=stopped");
    EXPECT_EQ(ask(good + "5001&compact=0")->find("peers")->list()->size(), 1U);
    for (int i = 0; i < static_cast<int>(kTrackerPeersMax) + 1; ++i)
        (void)ask(good + std::to_string(6'000 + i));
    EXPECT_EQ(*ask(good + "1")->find("incomplete")->integer(),
              static_cast<std::int64_t>(kTrackerPeersMax));
    EXPECT_EQ(*ask(good + "1", "10.0.0.2", 1'000)->find("incomplete")->integer(), 1);
    for (const char* bad : {"", "info_hash=short&peer_id=pppppppppppppppppppp&port=1",
                            "info_hash=hhhhhhhhhhhhhhhhhhhh&peer_id=pppppppppppppppppppp&port=0",
                            "info_hash=xxxxxxxxxxxxxxxxxxxx&peer_id=pppppppppppppppppppp&port=1"})
        EXPECT_NE(ask(bad)->find("failure reason"), nullptr) << bad;
}

}  // namespace api
