// SPDX-License-Identifier: Apache-2.0
// The cases that tests/functional/api/api_dry_run.py and members_join.py cannot produce on a real
// node.
#include <gtest/gtest.h>

#include "api/access/join_requests.hpp"
#include "api/functions/function_catalog.hpp"
#include "api/status/attention.hpp"
#include "chain/next_block.hpp"
#include "chain/test_network.hpp"
#include "registers/examples.hpp"

namespace api {

using base::Json;

namespace {

struct JoinRequestsTest : testing::Test {
    chain::TestNetwork net;
    ledger::ValidationCache cache;
    std::string saved;
    bool is_disk_full = false;
    JoinRequests requests{"", [this](const std::string& text) {
                              if (is_disk_full) throw std::runtime_error{"The disk is full."};
                              saved = text;
                          }};

    int send(const std::string& name, const std::string& address) {
        const auto& tip = *net.chain->tip();
        const auto token = testnet::sign_wallet(net.signer("carol"), name, &tip.network, net.now,
                                                {net.now.seconds + 600});
        const Request request{"POST", "", "", token, address, ""};
        return requests
            .add(WorkerRequest::add_join_request, request, chain::next_block_context(tip, net.now),
                 cache)
            .status;
    }
    Json::Array list() const { return requests.list(net.chain->tip()->state, net.now); }
};

std::string examples_for(const std::string& schema) {
    return base::write_json(registers::choose_examples(*base::parse_json(schema), {}));
}

}  // namespace

// Threat: join-flood
TEST_F(JoinRequestsTest, a_flood_neither_displaces_nor_excludes_other_addresses) {
    ASSERT_EQ(send("first", "192.0.2.1"), 202);
    for (int i = 0; i < 20; ++i)
        EXPECT_EQ(send("a" + std::to_string(i), "2001:db8:1:1::" + std::to_string(i)),
                  i < 16 ? 202 : 409);
    for (int i = 0; i < 270; ++i) send("b" + std::to_string(i), "10.0.0." + std::to_string(i / 16));
    EXPECT_EQ(send("last", "192.0.2.2"), 202);
    ASSERT_EQ(list().size(), JoinRequests::kRequestsMax);
    EXPECT_EQ(*list().front().find("name"), Json{"first"});
    EXPECT_EQ(*list().back().find("name"), Json{"last"});
}

TEST_F(JoinRequestsTest, an_expired_request_leaves_the_disk) {
    ASSERT_EQ(send("Carol", "192.0.2.1"), 202);
    requests.remove_finished(net.chain->tip()->state, {net.now.seconds + 600});
    EXPECT_NE(saved, "");
    requests.remove_finished(net.chain->tip()->state, {net.now.seconds + 601});
    EXPECT_EQ(saved, "");
}

TEST_F(JoinRequestsTest, only_a_new_request_needs_the_disk) {
    ASSERT_EQ(send("Carol", "192.0.2.1"), 202);
    is_disk_full = true;
    EXPECT_EQ(send("Carol", "192.0.2.2"), 202);
    EXPECT_THROW(send("Other", "192.0.2.1"), std::runtime_error);
    EXPECT_EQ(list().size(), 1U);
}

TEST(Examples, follow_the_limits_of_the_schema) {
    EXPECT_EQ(examples_for(R"({"type":"integer","maximum":-3})"), "[-3]");
    EXPECT_EQ(examples_for(R"({"type":"string","enum":["A","B"]})"), R"(["A"])");
    EXPECT_EQ(
        examples_for(R"({"type":"array","minItems":2,"items":{"type":"string","maxLength":1}})"),
        R"([["t","t"]])");
}

TEST(Examples, are_missing_if_the_schema_demands_too_much) {
    EXPECT_EQ(examples_for(R"({"type":"string","minLength":9000000000000})"), "[]");
    EXPECT_EQ(
        examples_for(R"({"type":"array","minItems":9000000000000,"items":{"type":"boolean"}})"),
        "[]");
    EXPECT_EQ(examples_for(R"({"type":"integer","minimum":2,"maximum":1})"), "[]");
}

TEST(FunctionCatalog, makes_a_response_again_only_if_a_function_has_changed) {
    chain::TestNetwork net;
    FunctionCatalog catalog;
    const auto first = net.chain->tip();
    const auto list = catalog.respond({}, *first);
    const auto note = catalog.respond({"note"}, *first);
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {chain::note("text")})}).has_value());
    EXPECT_EQ(catalog.respond({}, *net.chain->tip()), list);
    EXPECT_EQ(catalog.respond({"note"}, *net.chain->tip()), note);

    const auto retire = Json::object({{"action", "retire_function"}, {"name", "note"}});
    ASSERT_TRUE(net.mine({net.tx("founder", 5, {retire})}).has_value());
    EXPECT_FALSE(catalog.respond({}, *net.chain->tip())->body.contains(R"("name":"note")"));
    EXPECT_EQ(catalog.respond({"note"}, *net.chain->tip())->status, 404);
    EXPECT_EQ(catalog.respond({}, *first)->body, list->body) << "after a reorganisation";
}

TEST(Attention, lists_a_refusal_in_a_block_for_a_week) {
    chain::TestNetwork net;
    auto deny = chain::note("text");
    deny.set("action", "deny");
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {deny})}).has_value());
    ASSERT_TRUE(net.mine({}).has_value());
    engine::View view;
    view.tip = net.chain->tip();
    ledger::ValidationCache cache;
    RefusalSearch refusals;
    KeyReplacements replacements;
    ContractReviews contracts;
    const auto refused = [&](const char* wallet, std::int64_t days) {
        const auto answer = answer_attention("wallet=" + base::text(net.key(wallet).id()), view,
                                             {view.tip->header().iat.seconds + days * 86'400}, {},
                                             cache, refusals, replacements, contracts);
        return *base::parse_json(answer.body)->find("refused")->array();
    };
    ASSERT_EQ(refused("bob", 6).size(), 1U);
    EXPECT_EQ(*refused("bob", 6).front().find("height"), Json{3});
    EXPECT_TRUE(refused("bob", 8).empty());
    EXPECT_TRUE(refused("founder", 0).empty());
}

}  // namespace api
