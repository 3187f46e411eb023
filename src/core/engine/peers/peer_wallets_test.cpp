// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/peer_wallets.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace engine {

using base::Fault;

namespace {

struct PeerWalletsTest : testing::Test {
    PeerWalletsTest() { wallets.add_peer(peer, tls_key); }
    std::string token_of(const char* who) {
        return *LinkSigner{net.signer(who), net.network(), tls_key}.renew(now);
    }
    base::RuleResult<void> receive(const std::string& token) {
        return wallets.receive(peer, token, net.network());
    }
    base::Result<bool> update() {
        return wallets.update(peer, net.chain->tip()->state, now, net.cache);
    }
    bool is_member() { return update().has_value() && wallets.wallet_of(peer); }
    void apply(std::int64_t seq, base::Json action) {
        ASSERT_EQ((*net.mine({net.tx("founder", seq, {std::move(action)})}))->receipts.size(), 1U);
    }

    chain::TestNetwork net;
    PeerWallets wallets;
    const wire::PeerId peer{1};
    const base::Hash tls_key = base::sha256("key");
    base::Time now = net.now;
};

}  // namespace

// Threat: revoked-wallet
TEST_F(PeerWalletsTest, a_peer_is_a_member_from_its_registration_until_it_is_revoked) {
    ASSERT_TRUE(receive(token_of("carol")));
    EXPECT_FALSE(is_member());
    apply(5, ledger::register_wallet_action(net.wallet_token("carol", true), {}));
    EXPECT_TRUE(is_member());
    apply(6, base::Json::object(
                 {{"action", "revoke_wallet"}, {"wallet", base::text(net.key("carol").id())}}));
    EXPECT_FALSE(is_member());
}

TEST_F(PeerWalletsTest, only_the_present_key_of_a_wallet_counts) {
    ASSERT_TRUE(receive(token_of("bob")));
    apply(5, net.set_key("bob", "carol"));
    EXPECT_FALSE(is_member());
    ASSERT_TRUE(receive(token_of("carol")));
    EXPECT_TRUE(is_member());
    EXPECT_EQ(wallets.wallet_of(peer), base::WalletId{net.key("bob").id().hash});
}

// Threat: copied-identity
TEST_F(PeerWalletsTest, refuses_a_copied_token_and_a_forged_one_after_a_valid_one) {
    EXPECT_EQ(receive(*LinkSigner{net.signer("bob"), net.network(), {}}.renew(now)).fault(),
              Fault::payload_value);
    ASSERT_TRUE(receive(token_of("bob")));
    ASSERT_TRUE(is_member());
    const auto of_alice = token_of("alice");
    ASSERT_TRUE(
        receive(jose::sign_input(net.signer("bob"), of_alice.substr(0, of_alice.rfind('.')))));
    EXPECT_EQ(update().fault(), Fault::bad_signature);
}

TEST_F(PeerWalletsTest, a_member_renews_its_token_every_ten_minutes_or_becomes_a_stranger) {
    LinkSigner signer{net.signer("bob"), net.network(), tls_key};
    int tokens = 0;
    for (int minute = 0; minute < 80; ++minute, now.seconds += 60) {
        if (const auto token = signer.renew(now)) tokens += receive(*token) ? 1 : 0;
        ASSERT_TRUE(is_member());
    }
    EXPECT_EQ(tokens, 8);
    EXPECT_EQ(wallets.attested().seconds, now.seconds - 600);
    now.seconds += ledger::kLinkLifetimeMax;
    EXPECT_FALSE(is_member());
    EXPECT_TRUE(signer.renew(net.now)) << "the clock was set back";
}

}  // namespace engine
