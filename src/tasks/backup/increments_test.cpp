// SPDX-License-Identifier: Apache-2.0
#include "backup/increments.hpp"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backup/increments_fixture.hpp"

namespace backup {

namespace {

TEST_F(ContinuedBackup, sends_only_the_changes_and_restores_them) {
    const auto first_file = add_file(1);
    send();
    mine_transaction();
    add_value(21);
    delete_value(2);
    const auto second_file = add_file(2);
    restart();
    const auto& sent = send();
    EXPECT_FALSE(sent.contains(id_of(1).hex()));
    ASSERT_TRUE(restore());
    EXPECT_TRUE(has_value(1) && has_value(21) && !has_value(2));
    EXPECT_EQ(read_restored(first_file) + read_restored(second_file), "scanscan");
    EXPECT_EQ(read_restored("blocks.log"), make_record(*tip_->parent) + make_record(*tip_));
    EXPECT_EQ(manifest_.height, tip_->height());
}

TEST_F(ContinuedBackup, notices_a_replaced_log_that_still_has_another_name) {
    const os::File log{home_ / "private.log", O_RDONLY};
    std::filesystem::create_hard_link(home_ / "private.log", home_ / "copy");
    EXPECT_FALSE(is_replaced(log, home_.path()));
    os::write_file(home_ / "private.log", "", 0600);
    EXPECT_TRUE(is_replaced(log, home_.path()));
}

TEST_F(ContinuedBackup, sends_only_the_new_lines_of_the_log_of_reads) {
    const std::string first = "reads/2027-03-01.log";
    const std::string second = "reads/2027-03-02.log";
    std::filesystem::create_directory(home_ / "reads");
    os::write_file(home_ / first, "early read\nhalf a", 0600);
    EXPECT_FALSE(writer_->has_changes()) << "reads wait for a change";
    mine_transaction();
    send();
    // A daily backup overlaps the increments that the node sends meanwhile.
    EXPECT_TRUE(write_daily().manifest.contains(first));
    os::write_file(home_ / first, "early read\nhalf a line\n", 0600);
    os::write_file(home_ / second, "next day\n", 0600);
    restart();
    mine_transaction();
    EXPECT_FALSE(send().contains("early read"));
    ASSERT_TRUE(restore());
    EXPECT_EQ(read_restored(first) + read_restored(second), "early read\nhalf a line\nnext day\n");
    EXPECT_FALSE(is_backup_name("reads/../2027-03-01.log"));
}

TEST_F(ContinuedBackup, sends_reads_alone_after_ten_minutes) {
    auto earlier = writer_->base();
    earlier.position.time.seconds -= 600;
    writer_.emplace(home_.path(), earlier, [this] { return tip_; });
    EXPECT_FALSE(writer_->has_changes());
    std::filesystem::create_directory(home_ / "reads");
    os::write_file(home_ / "reads/2027-03-01.log", "a read\n", 0600);
    EXPECT_TRUE(send().contains("a read"));
}

TEST_F(ContinuedBackup, sends_empty_blocks_only_with_a_change) {
    const auto empty = tip_ = net_.mine({}).value();
    restart();
    EXPECT_FALSE(writer_->has_changes());
    mine_transaction();
    EXPECT_TRUE(send().contains(make_record(*empty)));
}

TEST_F(ContinuedBackup, goes_back_after_a_reorganisation) {
    const auto common = tip_;
    mine_transaction();
    send();
    tip_ = common;
    EXPECT_LE(writer_->find_confirmed().height, common->height());
}

TEST_F(ContinuedBackup, does_not_take_a_lost_value_or_file_for_a_deleted_one) {
    const auto file = add_file(1);
    send();
    std::filesystem::remove(home_ / file);
    store_->erase(store_->items().find_value(id_of(1)).value());
    for (int number = 21; number < 30; ++number) {
        add_value(number);
        send();
    }
    ASSERT_TRUE(restore());
    EXPECT_TRUE(has_value(1));
    EXPECT_EQ(read_restored(file), "scan");
}

// Threat: deleted-value
TEST_F(ContinuedBackup, deletes_a_value_that_it_has_in_both_formats) {
    for (const int number : {31, 32})
        disk_.open(private_data::kLogFile)
            ->append(private_data::make_old_value_line(id_of(number), "a secret"));
    send();
    restart();
    send();
    delete_value(31);
    send();
    ASSERT_TRUE(restore());
    EXPECT_FALSE(has_value(31));
    EXPECT_TRUE(has_value(32));
}

TEST_F(ContinuedBackup, restores_many_increments_from_a_few) {
    for (int number = 101; number <= 174; ++number) {
        add_value(number);
        if (number == 110) delete_value(101);
        send();
    }
    ASSERT_TRUE(restore());
    EXPECT_EQ(reads_, 1 + 1 + 2);  // 74 is 112 as an octal number
    for (int number = 101; number <= 174; ++number) EXPECT_EQ(has_value(number), number != 101);
}

TEST_F(ContinuedBackup, ends_before_a_damaged_or_missing_increment_and_says_so) {
    for (int number = 21; number <= 30; ++number) {
        add_value(number);
        if (auto& sent = send(); number == 28) sent.at(100) ^= 1;
    }
    EXPECT_FALSE(restore());
    EXPECT_TRUE(has_value(27) && !has_value(28) && !has_value(30));
    source_.series.erase(source_.series.begin() + 1);
    EXPECT_FALSE(restore());
    EXPECT_TRUE(has_value(21) && !has_value(23));
    source_.require_place = [] { throw client::RefusedError{"no connection"}; };
    EXPECT_THROW(restore(), client::RefusedError);
    EXPECT_TRUE(std::filesystem::is_empty(target_->path()));
}

TEST_F(ContinuedBackup, repeats_what_the_place_has_not_confirmed) {
    const auto before = writer_->find_confirmed().values.end;
    add_value(21);
    const auto lose_answer = [this](const Increment& one, const Output::Fill& fill) {
        keep(one, fill);
        throw client::RefusedError{"killed"};
    };
    EXPECT_THROW(writer_->write(lose_answer), client::RefusedError);
    EXPECT_EQ(writer_->find_confirmed().values.end, before);
    restart();
    add_value(22);
    send();
    ASSERT_TRUE(restore());
    EXPECT_TRUE(has_value(21) && has_value(22));
}

TEST_F(ContinuedBackup, notices_a_compacted_log_of_any_size) {
    for (int number = 1; number <= 15; ++number) delete_value(number);
    send();
    store_->close();
    restart();
    for (int number = 21; number <= 60; ++number) add_value(number);
    EXPECT_EQ(writer_->find_confirmed().values.end, 0);
    send();
    ASSERT_TRUE(restore());
    for (int number = 1; number <= 60; ++number) EXPECT_EQ(has_value(number), number > 15);
}

TEST_F(ContinuedBackup, needs_a_new_base_for_another_place_or_chain) {
    EXPECT_FALSE(read_base(home_.path(), {.location = "/mnt/other", .writer = "w"}));
    client::write_text(home_ / "pinned.json", "{}");
    EXPECT_FALSE(read_base(home_.path(), place_));
}

Snapshot make_daily(std::int64_t day, const char* writer = "old") {
    return {std::to_string(day), day, {day * 86'400}, "sheet", writer};
}

Increment make_increment(std::int64_t day, std::int64_t seconds, const char* name,
                         const char* parent = "") {
    const auto time = day * 86'400 + seconds;
    return {name, name_backup(make_daily(day)), name, parent, time, {time}};
}

std::string join_names(const Increments& increments) {
    std::string names;
    for (const auto& one : increments) names += one.name;
    return names;
}

TEST(StoredIncrements, continue_a_backup_that_ran_meanwhile_but_not_that_of_a_restored_node) {
    const Increments all{make_increment(1, 5, "a"), make_increment(1, 86'405, "b", "a")};
    const auto find = [&all](const Snapshots& backups, const char* day = "") {
        const auto list = [&all](const std::string& base) {
            return base == all[0].base ? all : Increments{};
        };
        return join_names(find_continuation(list, all[0].base, backups, backups.back(), day));
    };
    EXPECT_EQ(find({make_daily(1)}), "ab");
    EXPECT_EQ(find({make_daily(1)}, "1970-01-02"), "a");
    EXPECT_EQ(find({make_daily(1), make_daily(2)}), "ab");
    EXPECT_EQ(find({make_daily(1), make_daily(3)}), "");
    EXPECT_EQ(find({make_daily(1), make_daily(2, "restored")}), "");
}

TEST(StoredIncrements, expire_with_their_base_or_when_another_repeats_them) {
    const Increments all{make_increment(1, 1, "a"), make_increment(2, 1, "b"),
                         make_increment(2, 2, "c"), make_increment(2, 86'400, "d"),
                         make_increment(3, 1, "e"), make_increment(3, 2, "f")};
    EXPECT_EQ(join_names(find_needless(all, {make_daily(2), make_daily(3), make_daily(4)})), "ab");
}

TEST(StoredIncrements, are_no_backups) {
    std::string tags;
    for (const char one : write_tags(make_increment(1, 1, "a")))
        tags += one == ',' ? R"(",")" : std::string{one};
    const auto json = R"([{"id":")" + std::string(64, 'a') + R"(","tags":[")" + tags + R"("]}])";
    EXPECT_EQ(join_names(parse_increments(read_from(json))), "a");
    EXPECT_THAT(parse_snapshots(read_from(json)), testing::IsEmpty());
}

}  // namespace

}  // namespace backup
