// SPDX-License-Identifier: Apache-2.0
#include "node/serving/batches.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

namespace node {

namespace {

class Batches : public testing::Test {
  protected:
    void submit(std::size_t count, std::optional<api::Response> refusal = {}) {
        submit_batch({std::vector<api::SubmitToken>(count), std::move(refusal)}, queue_,
                     [this](http::Reply reply) { reply_ = std::move(reply); });
    }
    std::optional<ApiCommand> next_command() {
        auto event = queue_.pop({});
        return event ? std::optional{std::get<ApiCommand>(std::move(*event))} : std::nullopt;
    }
    static engine::Acceptance accept(const std::string& warning) { return {{}, warning}; }
    /// Returns the warnings of the accepted transactions, and the status of the refusal.
    std::string describe_reply() {
        if (!reply_) return "none";
        reply_->finish();
        const auto json = base::parse_json((*reply_)->body).value();
        std::string text;
        for (const auto& item : *json.find("accepted")->array())
            text += *item.find("warning")->string();
        if (const auto* refusal = json.find("refusal"))
            text += base::write_json(*refusal->find("status"));
        return text;
    }

  private:
    EventQueue queue_;
    std::optional<http::Reply> reply_;
};

}  // namespace

TEST_F(Batches, answers_in_the_order_of_the_request) {
    submit(2);
    const auto first = next_command().value();
    next_command().value().respond(accept("b"));
    EXPECT_EQ(describe_reply(), "none");
    first.respond(accept("a"));
    EXPECT_EQ(describe_reply(), "ab");
}

TEST_F(Batches, keeps_the_transactions_after_a_refusal_from_the_engine) {
    submit(4, api::problem(400, "Bad Request"));
    const auto first = next_command().value();
    next_command().value().respond(base::Refusal{base::Fault::pool_full});
    EXPECT_FALSE(next_command());
    EXPECT_EQ(describe_reply(), "none");
    first.respond(accept("a"));
    EXPECT_EQ(describe_reply(), "a503");
}

TEST_F(Batches, reports_a_transaction_that_never_reached_the_engine) {
    submit(0, api::problem(400, "Bad Request"));
    EXPECT_EQ(describe_reply(), "400");
    submit(1, api::problem(403, "Forbidden"));
    next_command().value().respond(accept("a"));
    EXPECT_EQ(describe_reply(), "a403");
}

}  // namespace node
