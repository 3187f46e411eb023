// SPDX-License-Identifier: Apache-2.0
#include <fcntl.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <set>
#include <string>
#include <system_error>

#include "read_log/day_files.hpp"
#include "read_log/log_search.hpp"
#include "read_log/log_writer.hpp"
#include "tests/support/temporary_folder.hpp"

namespace read_log {

namespace {

using Names = std::set<std::string>;
constexpr base::Time kMorning{1'800'000'000};

struct LogFiles : testing::Test {
    void record(const Names& keys, const std::string& column, std::int64_t seconds = 0) {
        api::ReadNotes notes;
        for (const auto& key : keys) notes.add({"people", {column}}, key);
        writer.record(notes, "anna", "list", {kMorning.seconds + seconds});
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
    os::write_all(os::File{path, O_WRONLY | O_CREAT, 0600}, R"({"at":18)");
    record({"A"}, "name");
    writer.flush(kMorning);
    EXPECT_FALSE(writer.info().is_failing);
    const auto page = search({"people", {"A"}});
    EXPECT_EQ(page.reads.size(), 1U);
    EXPECT_EQ(page.unrecorded, 2);
    EXPECT_EQ(page.damaged, 1);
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
