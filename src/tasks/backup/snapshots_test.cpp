// SPDX-License-Identifier: Apache-2.0
#include "backup/snapshots.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "backup/output_fixture.hpp"
#include "client/errors.hpp"

namespace backup {

namespace {

using testing::ElementsAre;

constexpr std::int64_t kDay = 86'400;

/// One for each day from 1970-01-01 on.  `d` is damaged, and a capital has the sheet and writer B.
Snapshots make_days(std::string_view days) {
    Snapshots all;
    for (const char day : days) {
        const std::string owner = day == 'B' ? "B" : "A";
        all.push_back(
            {"", std::ssize(all), {std::ssize(all) * kDay}, owner, owner, 30, day == 'd'});
    }
    return all;
}

std::vector<std::int64_t> list_expired(std::string_view days, std::int64_t today, int kept_days) {
    std::vector<std::int64_t> numbers;
    for (const auto& one : find_expired(make_days(days), {today * kDay}, kept_days))
        numbers.push_back(one.number);
    return numbers;
}

TEST(Snapshots, expire_after_their_days) {
    EXPECT_THAT(list_expired("........", 7, 5), ElementsAre(0, 1));
    EXPECT_THAT(list_expired("........", 7, 0), ElementsAre());
}

TEST(Snapshots, keep_three_good_ones_whatever_the_clock_says) {
    EXPECT_THAT(list_expired(".....", 9'000, 30), ElementsAre(0, 1));
    EXPECT_THAT(list_expired("...dd.", 9'000, 30), ElementsAre(0, 3, 4));
}

TEST(Snapshots, tell_a_running_copy_from_the_lost_node) {
    const OwnSteps steps{"/nonexistent", "none"};
    EXPECT_FALSE(has_other_writer(make_days(""), "A", steps));
    EXPECT_FALSE(has_other_writer(make_days("..."), "B", steps));
    EXPECT_FALSE(has_other_writer(make_days("..B"), "B", steps));
    EXPECT_TRUE(has_other_writer(make_days("..B"), "A", steps));
}

TEST(Snapshots, never_restore_an_older_one_silently) {
    const auto all = make_days("..BB");
    EXPECT_EQ(choose_snapshot(all, "B", "").number, 3);
    EXPECT_THAT([&] { choose_snapshot(all, "A", ""); },
                testing::ThrowsMessage<client::RefusedError>(testing::HasSubstr("1970-01-02")));
    EXPECT_EQ(choose_snapshot(all, "A", "1970-01-02").number, 1);
    EXPECT_EQ(choose_snapshot(all, "B", "1970-01-01").number, 0);
    EXPECT_THROW(choose_snapshot(all, "B", "1969-12-31"), client::RefusedError);
    EXPECT_THROW(choose_snapshot({}, "B", ""), client::RefusedError);
}

TEST(Snapshots, are_read_one_by_one_whatever_their_texts_contain) {
    const std::string item = R"({"a":"}\"{\\","b":{"c":[{}]}})";
    std::string list = "[" + item;
    for (int copies = 1; copies < 3'000; ++copies) list += ',' + item;
    int found = 0;
    const auto count = [&](const base::Json& one) {
        found += base::write_json(one) == item ? 1 : 0;
    };
    visit_restic_list(read_from(list + "]\n"), count);
    visit_restic_list(read_from("null\n"), count);
    EXPECT_EQ(found, 3'000);
    EXPECT_THROW(visit_restic_list(read_from(list.substr(0, 40)), count), client::RefusedError);
}

TEST(Snapshots, are_ordered_by_number_and_leave_out_foreign_ones) {
    const auto item = [](const std::string& tags) {
        return R"({"id":")" + std::string(64, 'a') + R"(","tags":[)" + tags + "]}";
    };
    const auto all = parse_snapshots(
        read_from('[' + item(R"("jotchain","number=2","time=5","days=7","damaged")") + ',' +
                  item(R"("jotchain","number=1","time=9","days=7")") + ',' + item(R"("jotchain")") +
                  ',' + item(R"("number=3","time=9","days=7")") + ']'));
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(all.front().time.seconds, 9);
    EXPECT_TRUE(all.back().is_damaged);
}

}  // namespace

}  // namespace backup
