// SPDX-License-Identifier: Apache-2.0
#include "client/transactions.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/outcome.hpp"
#include "test_node/test_node.hpp"

namespace client {

using test_node::Loss;
using testing::HasSubstr;
using testing::ThrowsMessage;

namespace {

class SentTransactions : public testing::Test {
  protected:
    static constexpr const char* kCreate =
        R"([{"action":"create_people","record":{"id":"P1","name":"Zoë","section":"rowing"}}])";

    [[nodiscard]] std::int64_t count_transactions() const {
        return number_of(clerk.node.get("/v1/wallets/" + clerk.wallet()), "next_seq") - 1;
    }

    test_node::TestNode node;
    const test_node::User& clerk = node.user("alice");
};

}  // namespace

TEST_F(SentTransactions, become_final_and_put_only_digests_of_private_values_into_the_ledger) {
    EXPECT_EQ(decide_outcome(clerk.submit(kCreate)), Outcome::final);
    const auto stored = clerk.node.get("/v1/state/people/P1");
    EXPECT_EQ(text_of(stored, "section"), "rowing");
    EXPECT_THAT(base::write_json(stored), testing::Not(HasSubstr("Zoë")));
    EXPECT_THAT(clerk.export_table("people"), HasSubstr("Zoë"));
}

TEST_F(SentTransactions, use_no_number_if_the_schema_a_role_or_the_contract_refuses_them) {
    EXPECT_THAT([&] { clerk.submit(R"([{"action":"create_people","record":{"nmae":"Zoë"}}])"); },
                ThrowsMessage<RefusedError>(HasSubstr("nmae")));
    EXPECT_THAT([&] { node.user("carol").submit(kCreate); },
                ThrowsMessage<RefusedError>(HasSubstr("clerk")));
    clerk.submit(kCreate);
    EXPECT_THAT([&] { clerk.submit(kCreate); }, ThrowsMessage<RefusedError>(HasSubstr("exists")));
    EXPECT_EQ(count_transactions(), 1);
}

TEST_F(SentTransactions, apply_once_if_the_answer_is_lost) {
    node.lose(Loss::answer, "POST", "/v1/tokens");
    EXPECT_EQ(decide_outcome(clerk.submit(kCreate)), Outcome::final);
    EXPECT_EQ(count_transactions(), 1);
}

TEST_F(SentTransactions, are_not_signed_again_while_their_outcome_is_unknown) {
    const auto is_unconfirmed = ThrowsMessage<RefusedError>(HasSubstr("may have applied"));
    node.lose(Loss::request, "POST", "/v1/tokens");
    EXPECT_THAT([&] { clerk.submit(kCreate); }, is_unconfirmed);
    EXPECT_EQ(count_transactions(), 0);

    node.lose(Loss::answer, "POST", "/v1/tokens");
    node.lose(Loss::answer, "GET", "/v1/transactions/ID");
    EXPECT_THAT([&] { clerk.submit(kCreate); }, is_unconfirmed);
    EXPECT_EQ(count_transactions(), 1);
}

TEST_F(SentTransactions, expire_if_they_are_submitted_late) {
    const auto token = sign_transaction(clerk.key, clerk.node, *base::parse_json(kCreate)->array());
    node.clock().sleep_for(std::chrono::days{2});
    EXPECT_THAT([&] { submit_token(clerk.node, token); },
                ThrowsMessage<RefusedError>(HasSubstr("expired")));
}

}  // namespace client
