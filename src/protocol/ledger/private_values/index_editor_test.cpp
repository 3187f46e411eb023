// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "ledger/apply.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/private_values/digest_index.hpp"
#include "tests/keys/test_keys.hpp"

namespace ledger {

namespace {

/// Adds one block for each call.  Each letter is a digest.
class EarlierValues : public testing::Test {
  protected:
    static constexpr std::int64_t kWeek = std::int64_t{7} * 86'400;
    static constexpr std::int64_t kYear = 31'557'600;

    static std::string sealed(char letter) {
        return R"([{"...":")" + std::string(43, letter) + R"("}])";
    }
    static std::string record(char name, char born = 'Z') {
        return R"({"born":)" + sealed(born) + R"(,"name":)" + sealed(name) + '}';
    }

    void declare(const std::string& people, const std::string& others = "{}") {
        Receipt receipt;
        receipt.changes[contract_key("c")] =
            R"({"collections":{"others":)" + others + R"(,"people":)" + people + "}}";
        add_block(std::move(receipt));
    }
    /// `given` are the letters in the arguments.  Returns the transaction.
    base::EntryId call(const RecordDiff& diff, const std::string& given, char reason = 0) {
        auto action = base::Json::object({{"action", "f"}});
        for (const char letter : given) action.set({letter}, *base::parse_json(sealed(letter)));
        if (reason != 0) action.set("reason", *base::parse_json(sealed(reason)));
        Receipt receipt;
        find_digest_changes(action, state, diff, receipt.digests, readers);
        receipt.changes = diff;
        return add_block(std::move(receipt));
    }
    ValueId write(char name, const RecordKey& key = {"people", "k"}) {
        return id_of(call({{key, record(name)}}, {name, 'Z'}), name);
    }
    void erase(const std::string& member, const std::string& key = "k", const char* by = "alpha") {
        const Wallet sender{{}, "", test_keys::signer("bob")->key(), {}, {}, Staff{by}};
        const std::vector<contract::Erasure> erasures{{{"people", key}, "alpha", {member}}};
        Receipt receipt;
        add_erasures(erasures, sender, receipt.digests);
        add_block(std::move(receipt));
    }
    base::EntryId add_block(Receipt receipt) {
        now += 100;
        receipt.id = {base::sha256(std::to_string(now))};
        state = state.with(receipt.changes);
        index.add_block({now / 100}, {now}, {receipt}, state);
        return receipt.id;
    }
    static ValueId id_of(const base::EntryId& transaction, char letter) {
        return value_id(transaction, std::string(43, letter));
    }
    /// The seconds from the last block until the value is removed, or -1 if a record has it.
    [[nodiscard]] std::int64_t left(const ValueId& id) const {
        const auto removed = index.find(id).value().removed;
        return removed ? std::max<std::int64_t>(removed->seconds - now, 0) : -1;
    }

    State state = State{}.with({{trails_beginning_key(), R"({"height":0,"iat":0})"}});
    DigestIndex index;
    std::set<std::string> readers{"alpha"};
    std::int64_t now = 0;
};

}  // namespace

TEST_F(EarlierValues, a_replaced_value_stays_for_the_period_with_its_readers) {
    declare(R"({"history":{"years":10}})");
    const auto first = write('A');
    const auto second = write('B');
    EXPECT_EQ(left(first), 10 * kYear);
    EXPECT_EQ(left(second), -1);
    EXPECT_TRUE(index.find(first)->collections.contains("people"));
    EXPECT_FALSE(index.find_id({"people", "k"}, std::string(43, 'A')));
    call({{{"people", "k"}, std::nullopt}}, "");
    EXPECT_EQ(left(second), 10 * kYear);
}

TEST_F(EarlierValues, nothing_stays_without_a_declaration_or_before_version_3) {
    declare("{}", R"({"history":{}})");
    const auto first = write('A');
    const auto second = write('B');
    EXPECT_EQ(left(first), 0);
    state = state.with({{trails_beginning_key(), std::nullopt}});
    declare(R"({"history":{}})");
    const auto transaction = call({{{"people", "k"}, record('C')}}, "C", 'R');
    EXPECT_EQ(left(second), 0);
    EXPECT_FALSE(index.find(id_of(transaction, 'R')));
}

TEST_F(EarlierValues, the_longest_period_while_the_record_had_the_value_applies) {
    const auto oldest = write('A');
    declare(R"({"history":{"years":10}})");
    declare(R"({"history":{"years":2}})");
    const auto later = write('A', {"people", "j"});
    declare("{}");
    const auto newest = write('B');
    EXPECT_EQ(left(oldest), 10 * kYear);
    write('B', {"people", "j"});
    EXPECT_EQ(left(later), 2 * kYear);
    write('C');
    EXPECT_EQ(left(newest), 0);
}

TEST_F(EarlierValues, an_erasure_removes_only_the_earlier_values_of_its_member_and_record) {
    declare(R"({"history":{}})");
    const auto first =
        call({{{"people", "k"}, record('A', 'M')}, {{"people", "j"}, record('J')}}, "AMJZ");
    const auto second = call({{{"people", "k"}, record('B', 'N')}, {{"people", "j"}, {}}}, "BN");
    erase("name");
    erase("name");
    EXPECT_EQ(left(id_of(first, 'A')), 0);
    EXPECT_GT(left(id_of(first, 'M')), 100 * kYear);
    EXPECT_GT(left(id_of(first, 'J')), 100 * kYear);
    EXPECT_EQ(left(id_of(second, 'B')), -1);
    erase("name", "j");
    EXPECT_EQ(left(id_of(first, 'J')), 0);
    EXPECT_EQ(index.list_kept({"people", "k"}, "name"), std::vector{id_of(first, 'A')});
}

TEST_F(EarlierValues, a_value_of_two_records_stays_until_both_give_it_up) {
    declare(R"({"history":{}})");
    const auto id =
        id_of(call({{{"people", "k"}, record('A')}, {{"people", "j"}, record('A')}}, "AZ"), 'A');
    write('B');
    EXPECT_EQ(left(id), -1);
    write('C', {"people", "j"});
    erase("name");
    EXPECT_GT(left(id), 100 * kYear);
    erase("name", "j");
    EXPECT_EQ(left(id), 0);
}

TEST_F(EarlierValues, a_source_keeps_a_moved_value_only_if_the_target_would_drop_it_earlier) {
    declare(R"({"history":{}})");
    const auto id = write('A');
    call({{{"people", "k"}, {}}, {{"people", "j"}, record('A')}}, "");
    EXPECT_TRUE(index.list_kept({"people", "k"}, "name").empty());
    call({{{"people", "j"}, {}}, {{"others", "k"}, record('A')}}, "");
    call({{{"others", "k"}, {}}}, "");
    EXPECT_GT(left(id), 100 * kYear);
    erase("name", "j");
    EXPECT_EQ(left(id), 0);
}

TEST_F(EarlierValues, a_reason_has_the_readers_of_its_records_and_goes_with_any_erasure) {
    declare(R"({"history":{"years":3}})");
    const auto id = id_of(call({{{"people", "k"}, "1"}, {{"people", "j"}, "1"}}, "", 'R'), 'R');
    EXPECT_EQ(left(id), 3 * kYear);
    EXPECT_EQ(index.find(id)->organisations, readers);
    erase("born", "j");
    EXPECT_EQ(left(id), 0);
    erase("born");
    EXPECT_EQ(left(id), 0);
    EXPECT_EQ(left(id_of(call({{{"others", "k"}, "1"}}, "", 'S'), 'S')), kWeek);
}

TEST_F(EarlierValues, a_reason_that_a_record_gets_has_only_the_readers_of_that_record) {
    const auto id =
        id_of(call({{{"people", "k"}, sealed('R')}, {{"others", "k"}, "1"}}, "", 'R'), 'R');
    EXPECT_EQ(index.find(id)->collections, (std::map<std::string, int>{{"people", 1}}));
}

TEST_F(EarlierValues, an_erasure_by_another_organisation_leaves_a_week) {
    declare(R"({"history":{}})");
    const auto id = write('A');
    write('B');
    erase("name", "k", "beta");
    EXPECT_EQ(left(id), kWeek);
    EXPECT_TRUE(index.find(id)->is_erased_by_others);
}

}  // namespace ledger
