// SPDX-License-Identifier: Apache-2.0
// What needs no server.  tests/functional/records/replicate_*.py test the rest with PostgreSQL.
#include <gtest/gtest.h>

#include "ledger/state.hpp"
#include "postgres/backfill.hpp"
#include "postgres/check.hpp"
#include "postgres/quoting.hpp"

namespace postgres {
namespace {

TEST(Quoting, long_names_stay_different_within_63_bytes) {
    const std::string longest(63, 'a');
    EXPECT_EQ(shorten_name(longest), longest);
    EXPECT_EQ(shorten_name(longest + 'b').size(), 63U);
    EXPECT_NE(shorten_name(longest + 'b'), shorten_name(longest + 'c'));
    EXPECT_EQ(quote_name(R"(a"; DROP)"), R"("a""; DROP")");
}

TEST(Quoting, a_text_cannot_end_its_column_or_row) {
    std::string rows;
    append_copy_text(rows, "a\tb\n\\.\r\\N");
    EXPECT_EQ(rows, R"(a\tb\n\\.\r\\N)");
}

TEST(Url, is_refused_if_a_part_of_the_password_would_count_as_host_or_database) {
    for (const char* url : {"postgresql://u:p%40ss@db:5432/ledger", "postgresql:///l?host=/a@b",
                            "host=db dbname=ledger", "postgresql://a:1,b:2/l?user=u@corp"})
        EXPECT_TRUE(is_valid_url(url)) << url;
    for (const char* url : {"", "ledger", "postgresql://u:p@ss@db/l", "postgresql://u:pa/ss@db/l",
                            "postgresql://u:12/ss@db/l", "postgresql://u:p%zz@db/l"})
        EXPECT_FALSE(is_valid_url(url)) << url;
}

TEST(RootBuilder, computes_the_roots_of_the_state_and_refuses_a_second_row_of_a_record) {
    ledger::State state;
    RootBuilder roots;
    for (int i = 0; i < 40; ++i) {
        ASSERT_EQ(roots.state_root(), state.state_root()) << i;
        ASSERT_EQ(roots.ledger_root(), state.ledger_root()) << i;
        const ledger::RecordKey key{i % 3 == 0 ? "wallets" : "books", std::to_string(i)};
        state = state.with({{key, "1"}});
        roots.add(key.collection, key.key, "1");
    }
    roots.add("books", "1", "1");
    EXPECT_EQ(roots.state_root(), std::nullopt);
}

TEST(BackfillProgress, estimates_from_the_blocks_of_this_run_and_reports_rarely) {
    const auto start = BackfillProgress::Clock::now();
    const auto after = [&](int seconds) { return start + std::chrono::seconds{seconds}; };
    BackfillProgress progress{{100}, start};
    const auto report = progress.report({200}, {1'000}, after(50));
    ASSERT_TRUE(report);
    EXPECT_EQ(report->percent, 20);
    EXPECT_EQ(report->seconds_left, 401);
    EXPECT_FALSE(progress.report({210}, {1'000}, after(54)));
    EXPECT_TRUE(progress.report({220}, {1'000}, after(55)));
    EXPECT_FALSE(progress.report({1'000}, {1'000}, after(500)));
}

}  // namespace
}  // namespace postgres
