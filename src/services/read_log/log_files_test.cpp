// SPDX-License-Identifier: Apache-2.0
#include <fcntl.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <set>
#include <string>
#include <system_error>
#include <vector>

#include "read_log/day_files.hpp"
#include "read_log/log_search.hpp"
#include "read_log/log_writer.hpp"
#include "tests/support/temporary_folder.hpp"

namespace read_log {

namespace {

using Names = std::set<std::string>;
using Gaps = std::vector<Gap>;
constexpr base::Time kMorning{1'800'000'000};
constexpr std::int64_t kDay = 86'400;

base::Time after(std::int64_t seconds) { return {kMorning.seconds + seconds}; }

struct LogFiles : testing::Test {
    void record(const Names& keys, const std::string& column, std::int64_t seconds = 0) {
        api::ReadNotes notes;
        for (const auto& key : keys) notes.add({"people", {column}}, key);
        writer.record(notes, "anna", "list", after(seconds));
    }
    void append(const std::string& text, std::int64_t seconds = 0) const {
        const auto file = home / name_day_file(day_of(after(seconds)));
        os::write_all(os::File{file, O_WRONLY | O_CREAT | O_APPEND, 0600}, text);
    }
    [[nodiscard]] ReadPage search(const ReadQuery& query = {}) const {
        return search_log(home.path(), query);
    }

    TemporaryFolder home;
    LogWriter writer{home.path()};
    std::string path = home / name_day_file(day_of(kMorning));
};

TEST_F(LogFiles, join_repeats_and_keep_the_columns_of_each_record) {
    record({"A", "B\"\n"}, "name");
    const auto bytes = std::filesystem::file_size(path);
    record({"A"}, "name", 5);
    EXPECT_EQ(std::filesystem::file_size(path), bytes);
    record({"A"}, "born", 599);
    record({"A"}, "name", 600);
    const auto all = search().reads;
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(all[1].time, kMorning);
    EXPECT_EQ(all[1].last_time.seconds, kMorning.seconds + 599);
    EXPECT_EQ(all[1].columns, (Names{"born", "name"}));
    const auto own = search({"people", {"B\"\n"}}).reads;
    ASSERT_EQ(own.size(), 1U);
    EXPECT_EQ(own[0].columns, Names{"name"});
    EXPECT_EQ(own[0].keys, Names{"B\"\n"});
    EXPECT_TRUE(search({"people", {"name"}}).reads.empty());
    EXPECT_TRUE(search({.wallet = "ann"}).reads.empty());
    EXPECT_EQ(search({.until = kMorning}).reads.size(), 1U);
}

TEST_F(LogFiles, give_each_read_once_across_pages_parts_and_days) {
    Names many;
    for (int number = 0; number < 12'000; ++number)
        many.insert(std::string(100, 'k') + std::to_string(number));
    record(many, "name");
    for (int slot = 1; slot < 250; ++slot) record({"A"}, "name", slot * kSlotSeconds);
    auto page = search();
    auto count = page.reads.size();
    EXPECT_EQ(count, 100U);
    for (; page.next; count += page.reads.size()) page = search({.before = *page.next});
    EXPECT_EQ(count, 250U);
    EXPECT_TRUE(page.reads.back().keys == many);
}

TEST_F(LogFiles, count_what_they_cannot_record_and_go_on_after_a_cut_line) {
    std::filesystem::create_directories(path);
    record({"A"}, "name");
    record({"A"}, "name");
    EXPECT_THROW(writer.flush(kMorning), std::system_error);
    EXPECT_TRUE(writer.info().is_failing);
    std::filesystem::remove(path);
    append(R"({"at":18)");
    record({"A"}, "name");
    writer.flush(kMorning);
    EXPECT_FALSE(writer.info().is_failing);
    const auto page = search({"people", {"A"}});
    EXPECT_EQ(page.reads.size(), 1U);
    EXPECT_EQ(page.gaps, (Gaps{{kMorning, kMorning, 2}}));
    EXPECT_EQ(page.damaged, 0);
    append("nonsense\n");
    EXPECT_EQ(search().damaged, 1);
}

TEST_F(LogFiles, find_a_repeat_in_a_period_that_begins_after_the_first_read) {
    record({"A"}, "name", 60);
    record({"A"}, "name", 480);
    EXPECT_EQ(search({.from = after(300), .until = after(500)}).reads.size(), 1U);
    EXPECT_TRUE(search({.from = after(600)}).reads.empty());
}

TEST_F(LogFiles, give_a_gap_the_time_of_its_reads) {
    std::filesystem::create_directories(path);
    record({"A"}, "name", 10);
    record({"A"}, "name", 7'200);
    std::filesystem::remove(path);
    const Gaps gaps{{after(10), after(7'200), 2}};
    EXPECT_EQ(writer.find_pending_gap(), gaps[0]);
    append("", kDay);
    record({"B"}, "name", 3 * kDay);
    EXPECT_EQ(search().gaps, gaps);
    EXPECT_EQ(search({.wallet = "ben", .from = after(20), .until = after(30)}).gaps, gaps);
    EXPECT_EQ(search({.until = after(9)}).gaps, Gaps{});
    EXPECT_EQ(search({.from = after(7'201)}).gaps, Gaps{});
}

TEST_F(LogFiles, keep_a_gap_of_a_node_that_ended_before_it_could_write) {
    const auto restart = [this](std::int64_t seconds) {
        LogWriter next{home.path()};
        next.resume(after(seconds));
        next.flush(after(seconds));
        return search().gaps;
    };
    record({"A"}, "name");
    EXPECT_EQ(restart(5), Gaps{});
    append(R"({"at":18)");
    EXPECT_EQ(restart(kDay), (Gaps{{kMorning, after(kDay)}}));
    EXPECT_EQ(restart(kDay + 5).size(), 1U);
    append("", 2 * kDay);
    EXPECT_EQ(restart(2 * kDay).at(0), (Gap{after(kDay), after(2 * kDay)}));
}

TEST_F(LogFiles, have_a_gap_from_their_last_line_to_a_restore) {
    record_restore(home.path(), kMorning);
    EXPECT_EQ(search({.until = after(-kDay)}).gaps, (Gaps{{{}, kMorning, 0, true}}));
    record({"A"}, "name", 5);
    record({"A"}, "name", 900 * kDay);  // by a wrong clock
    record_restore(home.path(), after(3 * kDay));
    EXPECT_EQ(search({.from = after(kDay), .until = after(2 * kDay)}).gaps,
              (Gaps{{after(5), after(3 * kDay), 0, true}}));
    EXPECT_EQ(search({.from = after((3 * kDay) + 1)}).gaps, Gaps{});
}

TEST_F(LogFiles, read_a_gap_of_release_0_5_0_as_one_without_a_beginning) {
    record({"A"}, "name");
    append("{\"at\":1800003600,\"unrecorded\":3}\n");
    EXPECT_EQ(search({.until = after(60)}).gaps, (Gaps{{{}, after(3'600), 3}}));
}

TEST_F(LogFiles, find_the_columns_of_digests_and_the_record_of_a_download) {
    api::ReadNotes list;
    list.add_record(
        {"people", "A"},
        R"({"a":"\"...\":\"x\" {\\","born":[{"...":"hidden"}],"home":{"town":[{"...":"x"}]},)"
        R"("scans":[{"@file":"ab","secret":[{"...":"x"}],"size":1}]})",
        [](std::string_view digest) { return digest == "x"; });
    writer.record(list, "anna", "list", kMorning);
    EXPECT_EQ(search().reads.at(0).columns, (Names{"home", "scans"}));
    api::ReadNotes download;
    download.set_download("ab");
    writer.record(download, "ben", "file", kMorning);
    const auto read = search({.wallet = "ben"}).reads.at(0);
    EXPECT_EQ(read.keys, Names{"A"});
    EXPECT_EQ(read.columns, Names{"scans"});
}

}  // namespace

}  // namespace read_log
