// SPDX-License-Identifier: Apache-2.0
#include "backup/lines.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace backup {

namespace {

/// Each snapshot is named after its step, and comes an hour after the one before.
struct Lines : testing::Test {
    Snapshots backups;
    Increments increments;
    base::Time now{1'800'000'000};

    base::Time advance() { return now = {now.seconds + 3'600}; }
    void back_up(const Step& step, const std::string& last_increment = "", bool is_shared = false,
                 const std::string& writer = "w") {
        backups.push_back({.id = step.name,
                           .number = std::ssize(backups) + 1,
                           .time = advance(),
                           .writer = writer,
                           .step = step,
                           .last_increment = last_increment,
                           .is_shared = is_shared});
    }
    void send(const std::string& backup, const Step& step) {
        const auto base = name_backup(*std::ranges::find(backups, backup, &Snapshot::id));
        const auto name = step.name + '.' + std::to_string(increments.size());
        increments.push_back({name, base, name, "", now.seconds, advance(), step});
    }
    [[nodiscard]] std::string list_ends(const std::string& day = "") const {
        const auto list = [&](const std::string& base) {
            auto series = increments;
            std::erase_if(series, [&](const Increment& one) { return one.base != base; });
            return series;
        };
        std::string text;
        for (const auto& [backup, path] : find_rival_lines(
                 backups, list, increments.empty() ? Increment{} : increments.back(), day))
            text += backup.id + (path.empty() ? "" : path.back().step.name) + ' ';
        return text;
    }
};

}  // namespace

TEST_F(Lines, one_node_has_one_although_it_repeats_attempts_and_sends_during_a_backup) {
    back_up({"A", ""});
    send("A", {"a", ""});
    send("A", {"b", "a"});
    send("A", {"b", "a"});
    back_up({"B", "A"}, "b");
    send("A", {"c", "b"});
    EXPECT_EQ(list_ends(), "");
    send("B", {"d", "c"});
    EXPECT_EQ(list_ends(), "");
}

TEST_F(Lines, a_copy_that_sends_increments_begins_another_one) {
    back_up({"A", ""});
    send("A", {"a", ""});
    const auto day = name_day(now);
    now.seconds += 86'400;
    send("A", {"b", "a"});
    send("A", {"x", "a"});
    send("A", {"c", "b"});
    EXPECT_EQ(list_ends(), "Ac Ax ");
    EXPECT_EQ(list_ends(day), "");
}

TEST_F(Lines, so_does_a_copy_that_only_makes_a_backup) {
    back_up({"A", ""});
    send("A", {"a", ""});
    back_up({"B", "A"}, "a");
    back_up({"X", "A"}, "", true);
    EXPECT_EQ(list_ends(), "X B ");
    back_up({"C", "B"}, "a", true);
    back_up({"D", "C"}, "a");
    EXPECT_EQ(list_ends(), "D X ");
    now.seconds += 86'400;
    back_up({"E", "D"}, "a");
    EXPECT_EQ(list_ends(), "") << "the copy has stopped";
}

TEST_F(Lines, a_restored_node_continues_unless_the_old_one_still_sends) {
    back_up({"A", ""});
    send("A", {"a", ""});
    back_up({"R", ""}, "", false, "restored");
    send("R", {"r", ""});
    EXPECT_EQ(list_ends(), "");
    send("A", {"b", "a"});
    EXPECT_EQ(list_ends(), "Ab Rr ");
}

TEST_F(Lines, snapshots_without_steps_are_one) {
    back_up({});
    send("", {});
    send("", {});
    back_up({"A", ""});
    send("A", {"a", ""});
    EXPECT_EQ(list_ends(), "");
}

}  // namespace backup
