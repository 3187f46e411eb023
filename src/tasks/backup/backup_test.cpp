// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <filesystem>

#include "backup/backup.hpp"
#include "backup/restore.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "tests/support/temporary_folder.hpp"

namespace backup {

namespace {

std::string read_text(const std::string& path) {
    return client::read_bytes(path, text::kKeyFileLimit);
}
using client::RefusedError;
using client::UsageError;
using client::write_text;
using std::filesystem::exists;
using testing::HasSubstr;
using testing::ThrowsMessage;

class Backup : public testing::Test {
  protected:
    Backup() {
        write_text(home_ / "wallet.jwe", "key");
        write_text(home_ / kPrivateRegisterFile, "Ada");  // so the backup is not encrypted
        write_text(home_ / "votes.json", "old votes");
        back_up({.home = home_.path()}, backup_.path(), true);
    }
    void restore() const {
        restore_files(backup_.path(), read_manifest(backup_.path()), target_.path(), true);
    }

    TemporaryFolder home_;
    TemporaryFolder backup_;
    TemporaryFolder target_;
};

TEST_F(Backup, restores_the_keys_but_never_the_votes) {
    restore();
    EXPECT_EQ(read_text(target_ / "wallet.jwe"), "key");
    EXPECT_FALSE(exists(target_ / "votes.json"));
}

TEST_F(Backup, restores_nothing_if_a_file_has_changed) {
    write_text(backup_ / "wallet.jwe", "kez");
    EXPECT_THAT([&] { restore(); }, ThrowsMessage<RefusedError>(HasSubstr("checksum")));
    EXPECT_FALSE(exists(target_ / "wallet.jwe"));
}

TEST_F(Backup, overwrites_neither_a_data_directory_nor_another_backup) {
    write_text(target_ / "wallet.jwe", "newer key");
    EXPECT_THROW(restore(), UsageError);
    EXPECT_EQ(read_text(target_ / "wallet.jwe"), "newer key");
    EXPECT_THROW(back_up({.home = target_.path()}, backup_.path(), true), UsageError);
    EXPECT_EQ(read_text(backup_ / "wallet.jwe"), "key");
}

TEST_F(Backup, is_not_written_into_the_data_directory) {
    EXPECT_THAT([&] { back_up({.home = home_.path()}, home_ / "copy", true); },
                ThrowsMessage<UsageError>(HasSubstr("inside the data directory")));
}

TEST_F(Backup, refuses_a_manifest_that_leads_out_of_the_directory) {
    auto manifest = read_manifest(backup_.path());
    manifest.files.push_back({"../wallet.jwe"});
    write_text(backup_ / kManifestFile, write_manifest(manifest));
    EXPECT_THAT([&] { restore(); }, ThrowsMessage<RefusedError>(HasSubstr("does not belong")));
}

}  // namespace

}  // namespace backup
