// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/transaction_list.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/errors.hpp"

namespace client {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::StrEq;
using testing::ThrowsMessage;

TransactionList parse_list(const std::string& json) {
    return TransactionList{*base::parse_json(json)};
}

std::string repeat_in_list(const std::string& item, std::size_t count) {
    return base::write_json(base::Json::Array(count, *base::parse_json(item)));
}

TransactionList make_list(std::size_t count) {
    return parse_list(repeat_in_list(R"({"actions":[{"action":"a"}]})", count));
}

std::vector<std::string> list_sent_actions(const TransactionList& list) {
    std::vector<std::string> sent;
    list.send_each("", [&sent](const auto& actions, const auto& key) {
        EXPECT_EQ(key, "");
        sent.push_back(base::write_json(actions));
        return true;
    });
    return sent;
}

TEST(TransactionList, ReadsEachFormOfOneTransaction) {
    for (const char* json :
         {R"({"action":"a"})", R"([{"action":"a"}])", R"({"actions":[{"action":"a"}]})",
          R"([{"actions":[{"action":"a"}]}])"})
        EXPECT_THAT(list_sent_actions(parse_list(json)), ElementsAre(R"([{"action":"a"}])"));
}

TEST(TransactionList, KeepsAListOfActionsTogetherEvenIfTheyHaveActions) {
    const auto json = repeat_in_list(R"({"action":"propose_change","actions":[]})", 2);
    EXPECT_THAT(list_sent_actions(parse_list(json)), ElementsAre(json));
}

TEST(TransactionList, KeepsEditedActionsInTheirTransactions) {
    auto list =
        parse_list(R"([{"actions":[{"action":"a"},{"action":"b"}]},{"actions":[{"action":"c"}]}])");
    list.edit([](auto& actions) { actions.at(2).set("action", "d"); });
    EXPECT_THAT(list_sent_actions(list),
                ElementsAre(R"([{"action":"a"},{"action":"b"}])", R"([{"action":"d"}])"));
}

TEST(TransactionList, NamesEachMistakeOfForm) {
    const std::vector<std::pair<std::string, std::string>> mistakes{
        {"7", "has no name"},
        {R"({"actions":[{}]})", "has no name"},
        {R"({"actions":[{"actions":[{"action":"a"}]}]})", "has no name"},
        {R"({"actions":[]})", "at least one action"},
        {R"({"actions":{"action":"a"}})", "must be a list"},
        {R"({"actions":[{"action":"a"}],"seq":1})", R"(Remove "seq".)"},
        {R"([{"action":"a"},{"actions":[{"action":"a"}]}])", "Transaction 1 of 2: Each item"},
        {R"([{"actions":[{"action":"a"}]},null])", "Transaction 2 of 2: Each item"},
        {R"({"actions":)" + repeat_in_list(R"({"action":"a"})", 65) + '}', "the limit is 64"}};
    for (const auto& mistake : mistakes)
        EXPECT_THAT([&] { parse_list(mistake.first); },
                    ThrowsMessage<UsageError>(HasSubstr(mistake.second)));
}

TEST(TransactionList, LimitsListsAndDryRuns) {
    EXPECT_EQ(make_list(kListedTransactionsMax).size(), kListedTransactionsMax);
    EXPECT_THROW(make_list(kListedTransactionsMax + 1), UsageError);
    const std::string pair = R"({"actions":[{"action":"a"},{"action":"b"}]})";
    EXPECT_EQ(parse_list(repeat_in_list(pair, 32)).join_for_dry_run().size(), 64U);
    EXPECT_THROW((void)parse_list(repeat_in_list(pair, 33)).join_for_dry_run(), UsageError);
}

TEST(TransactionList, SaysWhatHasHappenedToTheOthersAfterAFailure) {
    const auto expect_message = [](std::size_t count, int failing, bool applies, const char* text) {
        const auto send = [&] {
            int sent = 0;
            make_list(count).send_each("", [&](const auto&, const auto&) {
                if (++sent == failing) throw RefusedError{"No."};
                return applies;
            });
        };
        EXPECT_THAT(send, ThrowsMessage<RefusedError>(StrEq(text)));
    };
    expect_message(1, 1, true, "No.");
    expect_message(3, 1, true, "Transaction 1 of 3: No.\nTransactions 2 to 3 were not sent.");
    expect_message(3, 3, true, "Transaction 3 of 3: No.\nTransactions 1 to 2 were applied.");
    expect_message(3, 2, false,
                   "Transaction 2 of 3: No.\nTransaction 1 was accepted by the node. "
                   "Transaction 3 was not sent.");
}

// With other keys, a list that is repeated after an upgrade would apply twice.
TEST(TransactionList, DerivesAFixedKeyForEachPosition) {
    std::vector<std::string> keys;
    make_list(3).send_each("abc", [&keys](const auto&, const auto& key) {
        keys.push_back(key);
        return true;
    });
    const std::string hash = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    EXPECT_THAT(keys, ElementsAre("abc", hash + "/2", hash + "/3"));
}

}  // namespace
}  // namespace client
