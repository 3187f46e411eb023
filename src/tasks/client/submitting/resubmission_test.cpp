// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/node_fixture.hpp"
#include "client/submitting/resubmission.hpp"
#include "client/wallets/wallet_location.hpp"
#include "tests/support/temporary_folder.hpp"

namespace client {
namespace {

using base::Json;
using testing::HasSubstr;

/// The node says that transaction 2 of bob is lost, and expects his transaction 1.
struct Resubmission : testing::Test {
    std::string refusal(const std::string& who, bool is_chosen = true) try {
        fake.answers["/v1/wallets/" + base::text(net.key(who).id())] = R"({"next_seq":1})";
        fake.answers["/v1/transactions/" + id] = base::write_json(found);
        std::map<std::int64_t, std::string> sent;
        submit_again(fake.node.with_wallet(WalletLocation{home.path()}), net.signer(who), id,
                     is_chosen, sent);
        return {};
    } catch (const RefusedError& error) {
        return error.what();
    }

    chain::TestNetwork net;
    FakeNode fake;
    TemporaryFolder home;
    std::string token =
        net.tx("bob", {net.network(), 2, now(), {now().seconds + 600}, {chain::note("a")}});
    std::string id = ledger::parse_tx(token)->id.hex();
    Json found = Json::object({{"status", "dropped"}, {"token", token}});
};

TEST_F(Resubmission, actions_are_not_signed_again_while_their_token_can_still_apply) {
    EXPECT_THAT(refusal("bob"), HasSubstr("still valid"));
}

TEST_F(Resubmission, a_node_cannot_get_other_actions_signed) {
    EXPECT_THAT(refusal("alice"), HasSubstr("another key"));
    EXPECT_THAT(refusal("bob", false), HasSubstr("not your data directory's node"));
    found.set("token", net.tx("bob", 1, {chain::note("b")}));
    EXPECT_THAT(refusal("bob"), HasSubstr("a different transaction"));
}

TEST_F(Resubmission, a_transaction_is_replaced_only_once_and_only_if_it_is_lost) {
    found.set("sent_again", "next");
    EXPECT_THAT(refusal("bob"), HasSubstr("already submitted again"));
    found.set("status", "pending");
    EXPECT_THAT(refusal("bob"), HasSubstr("neither dropped nor lost"));
    EXPECT_EQ(refusal("bob", false), "");
}

}  // namespace
}  // namespace client
