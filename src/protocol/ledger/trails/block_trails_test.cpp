// SPDX-License-Identifier: Apache-2.0
#include "ledger/trails/block_trails.hpp"

#include <gtest/gtest.h>

#include "ledger/organisations/consortium_fixture.hpp"

namespace ledger {

namespace {

class Trails : public Consortium {
  protected:
    explicit Trails(std::int64_t version = 3) : Consortium{version} {}

    [[nodiscard]] TrailHead head(const char* name) const { return read_trail_head(state(), name); }
    /// Returns the head after an entry with these texts.  It replaces SALT by the salt.
    static TrailHead extend(TrailHead head, const std::string& name, const std::string& token,
                            const std::string& label, std::string body) {
        const auto secret = base::sha256(jose::parse_jws(token)->signature);
        const auto salt = base::sha256(std::string{base::view(secret)} + name + '\0' +
                                       std::to_string(head.count + 1));
        body.replace(body.find("SALT"), 4, base::base64url(base::view(salt).substr(0, 16)));
        head.add(base::sha256(label), base::sha256(body));
        return head;
    }
    [[nodiscard]] std::string iat() const {
        return std::to_string(net.chain->tip()->header().iat.seconds);
    }
    [[nodiscard]] std::string height() const {
        return std::to_string(net.chain->tip()->height().value);
    }
};

class TrailsAfterSwitch : public Trails {
  protected:
    TrailsAfterSwitch() : Trails{2} {}
};

}  // namespace

TEST_F(Trails, a_change_of_a_record_adds_the_entry_that_the_specification_describes) {
    const auto token = transaction("bob", {chain::note("a"), chain::note("a"), chain::note("b")});
    const auto block = net.mine({token}).value();
    const auto expected =
        extend(TrailHead::start("notes"), "notes", token, R"({"after":"","iat":)" + iat() + '}',
               R"({"actions":[{"name":"note"},{"name":"note"}],"height":)" + height() +
                   R"(,"key":"k","salt":"SALT","transaction":")" + base::hex(base::sha256(token)) +
                   R"(","value":"b","wallet":")" + base::text(id("bob")) + R"("})");
    EXPECT_EQ(head("notes"), expected);
    EXPECT_EQ(*to_json(block->receipts.at(0)).find("trails"),
              Json::object({{"notes", expected.to_json()}}));
}

TEST_F(Trails, a_failed_transaction_and_one_that_restores_the_text_add_nothing) {
    apply("bob", chain::note("a"));
    const auto before = head("notes");
    const auto deny = act("deny", Json::object({{"text", "no"}}));
    ASSERT_TRUE(net.mine({transaction("bob", {chain::note("b"), deny})}));
    const auto block = net.mine({transaction("bob", {chain::note("b"), chain::note("a")})});
    EXPECT_EQ(head("notes"), before);
    EXPECT_TRUE(block.value()->receipts.at(0).trails.empty());
}

TEST_F(Trails, only_the_last_transaction_that_extends_a_trail_has_its_head) {
    const auto block =
        net.mine({transaction("bob", {chain::note("a")}), transaction("alice", {chain::note("b")}),
                  transaction("founder", {roles("set_roles", "bob", {"clerk"})})});
    const auto& receipts = block.value()->receipts;
    EXPECT_TRUE(receipts.at(0).trails.empty());
    EXPECT_EQ(receipts.at(1).trails, (TrailHeads{{"notes", head("notes")}}));
    EXPECT_EQ(receipts.at(2).trails, (TrailHeads{{"wallets", head("wallets")}}));
    EXPECT_EQ(head("notes").count, 2);
}

TEST_F(Trails, an_approved_change_names_its_own_actions_its_proposer_and_its_approvals) {
    apply("founder", roles("set_roles", "alice", {"admin"}));
    const Json::Array actions{roles("set_roles", "bob", {"miner"})};
    const auto proposal =
        apply("founder", act("propose_change", Json::object({{"actions", actions}})));
    EXPECT_FALSE(proposal.authorship.proposer);
    EXPECT_TRUE(proposal.trails.empty());
    const auto applied =
        apply("alice", act("approve_change", Json::object({{"change", proposal.id.hex()}})));
    EXPECT_EQ(applied.authorship.proposer, id("founder"));
    EXPECT_EQ(applied.authorship.approvals.size(), 2);
    EXPECT_EQ(write_actions(applied.authorship, {"roles", "miner"}), R"([{"name":"set_roles"}])");
}

TEST_F(TrailsAfterSwitch, the_records_of_the_last_block_of_version_2_are_the_seeds) {
    EXPECT_TRUE(apply("bob", chain::note("old")).trails.empty());
    const auto changes = Json::object({{"protocol_version", 3}});
    apply("founder", act("set_params", Json::object({{"after", 64}, {"changes", changes}})));
    while (net.chain->tip()->rules.version == 2) ASSERT_TRUE(net.mine({}));
    EXPECT_FALSE(read_trails_beginning(state()));
    const auto parent = net.chain->tip();
    const auto seeded =
        extend(TrailHead::start("notes"), "notes", parent->token.jws.token,
               R"({"after":"","iat":)" + iat() + '}',
               R"({"height":)" + height() + R"(,"key":"k","salt":"SALT","value":"old"})");
    net.cache.seeds.clear();
    ASSERT_TRUE(net.mine({}));
    EXPECT_EQ(net.cache.seeds.size(), 1);
    EXPECT_EQ(head("notes"), seeded);
    EXPECT_EQ(head("wallets").count, 3);
    EXPECT_EQ(head("functions").count, 0);
    EXPECT_EQ(read_trails_beginning(state())->height, parent->height());
    apply("bob", chain::note("new"));
    EXPECT_EQ(head("notes").count, 2);
}

TEST(TrailEntry, the_owner_is_an_outermost_member_that_is_a_name) {
    for (const auto& [record, owner] :
         {std::pair{R"({"a":1,"owner":"alpha"})", "alpha"},
          {R"({"a":{"owner":"beta"},"owner":"alpha"})", "alpha"},
          {R"({"a":"}\\","b":"\"owner\":\"beta\"","owner":"alpha"})", "alpha"},
          {R"({"\"owner":"beta"})", ""},
          {R"({"a":[{"owner":"beta"}]})", ""},
          {R"({"a":"","owner":"Alpha Labs"})", ""},
          {R"({"owner":"a\"b"})", ""},
          {R"({"owner":["alpha"]})", ""},
          {R"([{"owner":"alpha"}])", ""}})
        EXPECT_EQ(find_owner(record), owner) << record;
}

TEST(TrailEntry, a_reason_is_a_short_string_or_one_digest) {
    const auto has_reason = [](const std::string& reason) {
        const auto action = *base::parse_json(R"({"reason":)" + reason + '}');
        return find_reason(action) != nullptr;
    };
    std::string longest;
    for (std::size_t i = 0; i < kReasonLengthMax; ++i) longest += "学";
    const auto digest = R"({"...":")" + std::string(43, 'A') + R"("})";
    EXPECT_TRUE(has_reason('"' + longest + '"'));
    EXPECT_TRUE(has_reason('[' + digest + ']'));
    for (const auto& other : {'"' + longest + "a\"", '[' + digest + ',' + digest + ']', digest,
                              std::string{"[]"}, std::string{R"([{"...":"A"}])"}, std::string{"1"}})
        EXPECT_FALSE(has_reason(other)) << other;
}

}  // namespace ledger
