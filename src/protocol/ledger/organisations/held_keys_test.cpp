// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/held_keys.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "ledger/organisations/consortium_fixture.hpp"
#include "ledger/organisations/organisation.hpp"

namespace ledger {

namespace {

/// Alice manages alpha.  The keys of carol and dave are not registered, and that of bob is.
class HeldKeys : public Consortium {
  protected:
    explicit HeldKeys(std::int64_t version = 3) : Consortium{version} {
        apply("founder", create("alpha", "alice"));
    }

    Json with_held_token(Json action, const std::string& who, const char* organisation = "alpha") {
        action.set("token", testnet::sign_consent(net.signer(who), who, held_subject(organisation),
                                                  net.network(), {testnet::kStart}));
        return action;
    }
    Json add_held(const std::string& who) { return with_held_token(add(who, "alpha"), who); }
    [[nodiscard]] base::Height height() const { return net.chain->tip()->height(); }
    bool was_held(const std::string& who, base::Height block) {
        const auto text = state().get({"wallets", base::text(id(who))}).value();
        return was_key_held(base::parse_json(text).value(), block);
    }
};

class HeldKeysInVersion2 : public HeldKeys {
  protected:
    HeldKeysInVersion2() : HeldKeys{2} {}
};

}  // namespace

TEST_F(HeldKeys, only_the_token_decides_about_the_mark) {
    apply("alice", add_held("dave"));
    apply("alice", add("carol", "alpha"));
    EXPECT_TRUE(wallet("dave").is_held());
    EXPECT_FALSE(wallet("carol").is_held());
    EXPECT_FALSE(was_held("carol", height()));
    EXPECT_EQ(fault("alice", add("dave", "alpha")), Fault::key_used);
    apply("alice", on("staff.revoke", "dave"));
    apply("alice", on("staff.restore", "dave"));
    EXPECT_TRUE(wallet("dave").is_held());
}

TEST_F(HeldKeys, a_wallet_cannot_disown_what_it_has_signed) {
    EXPECT_EQ(fault("alice", add_held("bob")), Fault::key_used);
    EXPECT_EQ(fault("alice", add_held("alice")), Fault::key_used);
}

TEST_F(HeldKeys, the_token_serves_only_to_become_staff_of_its_organisation) {
    const auto appoint = act("organisation.appoint", Json::object({{"organisation", "alpha"}}));
    EXPECT_EQ(fault("alice", with_held_token(add("dave", "alpha"), "dave", "beta")),
              Fault::registration_wallet);
    EXPECT_EQ(fault("founder", with_held_token(create("beta", "dave"), "dave", "beta")),
              Fault::registration_wallet);
    EXPECT_EQ(fault("founder", with_held_token(appoint, "dave")), Fault::registration_wallet);
}

TEST_F(HeldKeys, the_record_keeps_the_block_of_the_take_over) {
    apply("alice", add_held("dave"));
    apply("dave", net.set_key("dave", "carol"));
    const auto taken_over = height();
    EXPECT_FALSE(wallet("carol").is_held());
    EXPECT_EQ(wallet("carol").id, id("dave"));
    EXPECT_TRUE(was_held("dave", taken_over));
    EXPECT_FALSE(was_held("dave", taken_over.next()));
}

TEST_F(HeldKeysInVersion2, do_not_exist) {
    EXPECT_EQ(fault("alice", add_held("dave")), Fault::registration_wallet);
    EXPECT_EQ(fault("alice", add_held("bob")), Fault::registration_wallet);
}

}  // namespace ledger
