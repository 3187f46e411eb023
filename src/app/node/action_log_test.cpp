// SPDX-License-Identifier: Apache-2.0
#include "node/action_log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace node {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

struct ActionLogging : testing::Test {
    ActionLogging() {
        receipt.gas = 1;
        receipt.first_action = "add";
        receipt.actions = 2;
        receipt.events = {{0, "Added", "A"}, {1, "Added", "B"}};
    }

    ledger::Receipt receipt;
    std::vector<std::string> lines;
    ActionLog::Write keep = [this](const std::string& line) { lines.push_back(line); };
    ActionLog with_events{ActionLog::Detail::events, keep};
    ActionLog with_names{ActionLog::Detail::names, keep};
};

TEST_F(ActionLogging, ShowsEventsOrOnlyNames) {
    with_events.report_receipt({7}, receipt);
    with_names.report_receipt({8}, receipt);
    EXPECT_THAT(lines, ElementsAre(R"(block 7: Added: "A")", R"(block 7: Added: "B")",
                                   "block 8: executed add and 1 more"));
}

TEST_F(ActionLogging, HidesDigestsMessagesAndVotes) {
    const auto digest = base::Json::object({{"...", std::string(43, 'A')}});
    receipt.events = {{0, "Added", base::Json::Array(1, digest)}};
    with_events.report_receipt({7}, receipt);
    receipt.events.clear();
    receipt.status = contract::Status::refused;
    receipt.message = "A exists";
    with_events.report_receipt({7}, receipt);
    with_events.report_receipt({7}, {});
    EXPECT_THAT(lines, ElementsAre(R"(block 7: Added: {"...":"private"})",
                                   "block 7: failed to execute add and 1 more"));
}

TEST_F(ActionLogging, CountsWhatExceedsTheLimitOfAPeriod) {
    with_events.tick(0);
    for (int i = 0; i < 1'000; ++i) with_events.report_receipt({i}, receipt);
    with_events.tick(ActionLog::kPeriodMs - 1);
    EXPECT_EQ(std::ssize(lines), ActionLog::kLinesMax);
    lines.clear();
    with_events.tick(ActionLog::kPeriodMs);
    with_events.report_receipt({7}, receipt);
    with_events.tick(2 * ActionLog::kPeriodMs);
    EXPECT_THAT(lines, ElementsAre(HasSubstr("left out: 1950."), StartsWith("block 7"),
                                   StartsWith("block 7")));
}

TEST_F(ActionLogging, ReportsEachNewBlockOnce) {
    chain::TestNetwork net;
    const auto old_tip = net.chain->tip();
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {chain::note("a")})}));
    ASSERT_TRUE(net.mine({net.tx("bob", 2, {chain::note("b")})}));
    with_names.report_blocks(*old_tip, *net.chain->tip());
    with_names.report_blocks(*net.chain->tip(), *net.chain->tip());
    EXPECT_THAT(lines, ElementsAre(StartsWith("block 3: executed"), StartsWith("block 4: ")));
}

}  // namespace
}  // namespace node
