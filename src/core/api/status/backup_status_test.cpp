// SPDX-License-Identifier: Apache-2.0
#include "api/status/backup_status.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>

#include "api/access/backup_access.hpp"
#include "chain/test_network.hpp"

namespace api {

namespace {

BackupProblem find_after_hours(const BackupInfo& info, std::int64_t hours) {
    return find_backup_problem(info, {hours * 3'600});
}

TEST(BackupStatus, warns_of_a_missing_or_old_daily_backup) {
    BackupInfo info{.has_key = true, .has_place = true, .expected_since = base::Time{}};
    EXPECT_EQ(find_after_hours(info, 1), BackupProblem::none);
    EXPECT_EQ(find_after_hours(info, 3), BackupProblem::missing);
    info.last = base::Time{};
    EXPECT_EQ(find_after_hours(info, 48), BackupProblem::none);
    EXPECT_EQ(find_after_hours(info, 49), BackupProblem::old);
    EXPECT_EQ(find_after_hours(info, -49), BackupProblem::old);
    info.has_new_sheet = true;
    EXPECT_EQ(find_after_hours(info, 1), BackupProblem::new_sheet);
    info.last_run = BackupProblem::failed;
    EXPECT_EQ(find_after_hours(info, 1), BackupProblem::failed);
    info.has_key = false;
    EXPECT_EQ(find_after_hours(info, 1), BackupProblem::no_key);
}

TEST(BackupStatus, gives_advice_only_if_the_operator_expects_backups) {
    BackupInfo info;
    EXPECT_EQ(find_after_hours(info, 9'000), BackupProblem::none);
    info.last = base::Time{};
    EXPECT_EQ(find_after_hours(info, 168), BackupProblem::none);
    EXPECT_EQ(find_after_hours(info, 169), BackupProblem::old);
    EXPECT_EQ(backup_advice(info, {169 * 3'600}), "");
    EXPECT_NE(backup_advice({.expected_since = base::Time{}}, {}), "");
}

TEST(BackupAccess, needs_an_own_key_and_the_organisation_of_the_node) {
    chain::TestNetwork net;
    const auto make = [&net](const char* role, std::optional<ledger::Staff> staff) {
        return ledger::Wallet{{}, "", net.key("alice"), {role}, std::nullopt, std::move(staff)};
    };
    const auto node = make("miner", ledger::Staff{"acme"});
    auto manager = make("clerk", ledger::Staff{"acme", true});
    EXPECT_TRUE(may_download_backup(manager, node));
    EXPECT_TRUE(may_download_backup(make("admin", ledger::Staff{"acme"}), node));
    EXPECT_TRUE(may_download_backup(make("admin", {}), make("miner", {})));
    EXPECT_FALSE(may_download_backup(make("clerk", ledger::Staff{"acme"}), node));
    EXPECT_FALSE(may_download_backup(make("admin", ledger::Staff{"rival", true}), node));
    EXPECT_FALSE(may_download_backup(make("admin", {}), node));
    EXPECT_FALSE(may_download_backup(manager, make("miner", {})));
    manager.staff->is_held = true;
    EXPECT_FALSE(may_download_backup(manager, node));
}

}  // namespace

}  // namespace api
