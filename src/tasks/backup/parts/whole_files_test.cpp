// SPDX-License-Identifier: Apache-2.0
#include "backup/parts/whole_files.hpp"

#include <algorithm>
#include <chrono>

#include "backup/increments_fixture.hpp"
#include "store/restored_files.hpp"

namespace backup {

namespace {

/// Returns a file for each name in the table, apart from those that the fixture uses.
std::vector<store::HomeEntry> list_samples() {
    std::vector<store::HomeEntry> samples;
    for (const auto& row : store::list_node_files())
        for (auto name : row.list_names()) {
            if (row.copying == store::Copying::additions || name == "format_version" ||
                name == "backup.sent" || name == kMachineConfigCopy)
                continue;
            std::ranges::replace(name, '*', name.ends_with('/') ? 'y' : 'x');
            samples.push_back({name.ends_with('/') ? name + "file" : name, &row});
        }
    return samples;
}

TEST_F(ContinuedBackup, restores_each_file_as_its_row_says) {
    const auto samples = list_samples();
    for (const auto& sample : samples) put(sample.name, "old");
    begin_series();
    for (const auto& [name, row] : samples) {
        ASSERT_EQ(store::find_node_file(name), row) << "an earlier row hides " << name;
        put(name, "changed");
        EXPECT_EQ(writer_->has_changes(), row->copying == store::Copying::on_change) << name;
        if (writer_->has_changes()) send();
    }
    mine_transaction();
    send();
    ASSERT_TRUE(restore());
    store::end_or_pause_files(target_->path());
    for (const auto& [name, row] : samples) {
        const auto* daily = row->is_copied_whole() ? "old" : "";
        EXPECT_EQ(read_restored(name), row->is_replaced_by_increments() ? "changed" : daily)
            << name;
        EXPECT_EQ(store::is_paused(*target_ / name),
                  row->after_restore == store::AfterRestore::paused);
        EXPECT_EQ(is_backup_name(name), row->copying != store::Copying::never) << name;
        std::filesystem::remove(home_ / name);
    }
    send();
    ASSERT_TRUE(restore());
    for (const auto& [name, row] : samples)
        EXPECT_EQ(std::filesystem::exists(*target_ / name),
                  row->is_copied_whole() && !row->is_replaced_by_increments())
            << name;
}

TEST(WholeFilesOfBackups, are_never_credentials_votes_or_filters_and_wallets_only_daily) {
    for (const char* name :
         {"votes.json", "previous_votes.json", "sessions.json", "sessions.key",
          "sign_on.sessions/a", "metrics_tokens/a", "service_accounts.confirmed/a", "views.bin",
          "api.key", "backup.key", "spare/sessions.json.1", "attachments/../a.jwe",
          "idempotency/../a", "etc/a"})
        EXPECT_FALSE(is_backup_name(name)) << name;
    for (const char* name : {"wallet.jwe", "bob.jwe", "wallet.recovery.jwe", "keys.journal"})
        EXPECT_EQ(store::find_node_file(name)->copying, store::Copying::daily) << name;
}

TEST_F(ContinuedBackup, sends_a_small_file_only_once_also_after_a_restart) {
    put("mail.txt", "a subscriber");
    send();
    restart();
    EXPECT_FALSE(writer_->has_changes());
    mine_transaction();
    EXPECT_FALSE(send().contains("a subscriber"));
}

TEST_F(ContinuedBackup, keeps_the_small_files_of_a_daily_backup_that_is_newer_than_the_increments) {
    put("service_accounts.json", "a key");
    put("erp.webhook", "an address");
    send();
    put("service_accounts.json", "revoked");
    std::filesystem::remove(home_ / "erp.webhook");
    write_daily();
    source_.has_earlier_base = true;
    ASSERT_TRUE(restore());
    EXPECT_EQ(read_restored("service_accounts.json") + read_restored("erp.webhook"), "revoked");
}

TEST_F(ContinuedBackup, sends_the_new_idempotency_keys_also_if_the_clock_was_set_back) {
    const auto name = [](int minute) { return "idempotency/20000/" + id_of(minute).hex(); };
    const auto write_at = [&](int minute) {
        put(name(minute), "at " + std::to_string(minute));
        std::filesystem::last_write_time(home_ / name(minute), std::chrono::file_clock::now() +
                                                                   std::chrono::minutes{minute});
        mine_transaction();
    };
    write_at(20);
    write_at(30);
    begin_series();
    write_at(40);
    EXPECT_FALSE(send().contains("at 20"));
    write_at(10);
    send();
    ASSERT_TRUE(restore());
    for (const int minute : {10, 20, 30, 40})
        EXPECT_EQ(read_restored(name(minute)), "at " + std::to_string(minute));
    EXPECT_FALSE(std::filesystem::exists(*target_ / kAttemptsCopy));

    put(kAttemptsCopy, "../wallet.jwe text\n");
    EXPECT_THROW(unpack_attempt_lines(home_.path()), client::RefusedError);
}

}  // namespace

}  // namespace backup
