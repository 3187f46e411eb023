// SPDX-License-Identifier: Apache-2.0
#include "backup/sheet_restore.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <functional>
#include <string>
#include <utility>

#include "backup/backup_key.hpp"
#include "backup/backup_writer.hpp"
#include "backup/encryption/sealed_file.hpp"
#include "backup/records.hpp"
#include "backup/stream.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "store/file_names.hpp"
#include "tests/support/temporary_folder.hpp"
#include "wallet/recovery_code.hpp"

namespace backup {

namespace {

class Download : public testing::Test {
  protected:
    static constexpr std::size_t kSealedRecordBytes = (64 << 10) + kRecordTagBytes;

    Download() {
        client::write_text(home_ / "wallet.jwe", "key");
        client::write_text(home_ / "private.jwe", "data keys");
        client::write_text(home_ / "sign_on.secret", "client secret");
        client::write_text(home_ / store::kGenesisFile, std::string(200'000, 'b'));
        print_sheet();
    }

    void print_sheet() {
        code_ = wallet::generate_recovery_code();
        const auto text = wallet::encrypt_passphrase("the passphrase", code_);
        wallet::replace_files(
            home_.path(), {{kSheetFile, read_own_file(home_.path(), kSheetFile).value_or(""), text},
                           make_key_replacement(home_.path(), text, code_)});
    }

    static std::string seal(const BackupKey& key, const std::function<void(Output&)>& write) {
        std::string file;
        Sealer sealer{key, [&file](std::string_view bytes) { file += bytes; }};
        StreamOutput output{std::bind_front(&Sealer::write, &sealer)};
        write(output);
        return file + sealer.finish();
    }
    std::string download() {
        return seal(read_backup_key(home_.path()).value(), [this](Output& output) {
            manifest_ = write_backup(home_.path(), output, {}).manifest;
        });
    }

    Restored restore(const std::string& file) {
        client::write_text(downloads_ / "file", file);
        return restore_with_code(downloads_ / "file", target_.path(), code_);
    }
    void expect_refusal(const std::string& file, const std::string& message) {
        EXPECT_THAT([&] { restore(file); },
                    testing::ThrowsMessage<client::RefusedError>(testing::HasSubstr(message)));
        for (const auto& entry : std::filesystem::directory_iterator{target_.path()})
            EXPECT_EQ(entry.path().filename(), "lock");
    }

    TemporaryFolder home_;
    TemporaryFolder downloads_;
    TemporaryFolder target_;
    std::string code_;
    BackupManifest manifest_;
};

TEST_F(Download, yields_the_files_and_the_passphrase_to_its_sheet) {
    const auto file = download();
    EXPECT_FALSE(file.contains("client secret"));
    const auto restored = restore(file);
    EXPECT_EQ(restored.passphrase->bytes, "the passphrase");
    EXPECT_EQ(read_own_file(target_.path(), "sign_on.secret"), "client secret");
    EXPECT_TRUE(write_manifest(restored.manifest).contains(R"("format":7)"));
    EXPECT_FALSE(restored.manifest.contains(kKeyFile));
    EXPECT_EQ(read_backup_key(target_.path()).value().password, derive_password(code_));
    EXPECT_EQ(read_last_backup(target_.path()), restored.manifest.created);
}

TEST_F(Download, does_not_open_with_another_sheet) {
    const auto file = download();
    print_sheet();
    expect_refusal(file, "This code does not open");
}

// Threat: forged-backup
TEST_F(Download, is_refused_if_it_is_cut_off_extended_changed_or_reordered) {
    const auto file = download();
    const auto first = file.find('\n', file.find('\n') + 1) + 1;
    for (const auto size : {first - 9, first, first + kSealedRecordBytes,
                            first + 3 * kSealedRecordBytes, file.size() - 1})
        expect_refusal(file.substr(0, size), "cut off");
    expect_refusal(file + '\n', "was changed");
    for (std::size_t at = 0; at < file.size(); at = at < first ? at + 7 : at + 30'011) {
        auto changed = file;
        changed[at] = static_cast<char>(changed[at] ^ 4);
        expect_refusal(changed, downloads_ / "file");
    }
    const auto record = [&](std::size_t number) {
        return file.substr(first + number * kSealedRecordBytes, kSealedRecordBytes);
    };
    expect_refusal(file.substr(0, first) + record(0) + record(2) + record(1) + record(3),
                   "was changed");
}

TEST_F(Download, cannot_be_forged_with_the_public_key_alone) {
    auto key = read_backup_key(home_.path()).value();
    key.password = derive_password("another code");
    expect_refusal(seal(key, [this](Output& output) { write_backup(home_.path(), output, {}); }),
                   "was changed");
}

TEST_F(Download, of_a_hostile_node_writes_only_the_listed_files_of_a_backup) {
    const auto key = read_backup_key(home_.path()).value();
    for (const char* name : {"../outside.jwe", "votes.json", kPlaceFile, ""})
        expect_refusal(seal(key, [name](Output& output) { output.write_text(name, "x"); }),
                       "does not belong");
    expect_refusal(seal(key, [](Output& output) { output.write_text("tls.key", "x"); }), "cut off");
    expect_refusal(seal(key,
                        [](Output& output) {
                            output.write_text("tls.key", "x");
                            output.write_lists({});
                        }),
                   "does not match");
}

TEST_F(Download, needs_the_code_again_after_an_older_release_has_printed_a_sheet) {
    const auto old_password = derive_password(code_);
    const auto code = wallet::generate_recovery_code();
    client::write_text(home_ / kSheetFile, wallet::encrypt_passphrase("a new passphrase", code));
    EXPECT_FALSE(read_backup_key(home_.path()));
    EXPECT_THROW(adopt_sheet(home_.path(), code_), client::RefusedError);
    adopt_sheet(home_.path(), code);
    adopt_sheet(home_.path(), code);
    EXPECT_THAT(read_backup_key(home_.path()).value().earlier, testing::ElementsAre(old_password));
}

TEST_F(Download, counts_only_with_the_present_keys_and_sheet) {
    download();
    EXPECT_FALSE(read_last_backup(home_.path()));
    auto without_keys = manifest_;
    std::erase_if(without_keys.files, [](const auto& file) { return file.name == "private.jwe"; });
    note_backup_elsewhere(home_.path(), without_keys);
    EXPECT_FALSE(read_last_backup(home_.path()));
    confirm_copied_backup(home_.path(), manifest_);
    EXPECT_EQ(read_last_backup(home_.path()), manifest_.created);
    EXPECT_FALSE(read_backup_info(home_.path()).has_new_sheet);
    print_sheet();
    EXPECT_TRUE(read_backup_info(home_.path()).has_new_sheet);
    EXPECT_THROW(confirm_copied_backup(home_.path(), manifest_), client::RefusedError);
}

TEST_F(Download, is_no_copy_of_the_values_that_come_after_the_clock_was_set_back) {
    download();
    const auto created = manifest_.created;
    const base::Time earlier{created.seconds - 3'600};
    note_backup_elsewhere(home_.path(), manifest_);
    EXPECT_EQ(update_copied_time(home_.path(), created), base::Time{});
    note_copied_backup(home_.path(), manifest_);
    EXPECT_EQ(update_copied_time(home_.path(), created), created);
    EXPECT_EQ(update_copied_time(home_.path(), earlier), earlier);
    EXPECT_EQ(update_copied_time(home_.path(), created), earlier);
}

TEST_F(Download, is_due_at_the_place_daily_after_a_failure_and_for_a_new_sheet) {
    const auto is_due = [this](std::int64_t hours) {
        return is_run_due(home_.path(), {hours * 3'600});
    };
    EXPECT_TRUE(is_due(100));
    download();
    note_backup_elsewhere(home_.path(), manifest_);
    note_run(home_.path(), api::BackupProblem::none, {100 * 3'600});
    EXPECT_FALSE(is_due(123));
    EXPECT_TRUE(is_due(124));
    EXPECT_TRUE(is_due(99));
    print_sheet();
    EXPECT_TRUE(is_due(100));
    note_run(home_.path(), api::BackupProblem::failed, {100 * 3'600});
    EXPECT_FALSE(is_due(100));
    EXPECT_TRUE(is_due(101));
}

// The value is from `printf 'jotchain restic %s' CODE | sha256sum`.
TEST(BackupKeys, never_change_for_a_code) {
    constexpr std::string_view kCode = "0000-0000-0000-0000-0000-0000-0000-0000";
    EXPECT_EQ(derive_password(kCode),
              "2aea648ad54e284108bc2e8cde5a9ebf70122db90d87289448c18edb89c13e93");
    EXPECT_EQ(base::hex(derive_private_key(kCode)),
              "465c9959a87b3af0af9eedb34fa780390147b109d9e729b4d16e91d17bff4d3a");
}

}  // namespace

}  // namespace backup
