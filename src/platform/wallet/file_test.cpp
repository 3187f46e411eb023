// SPDX-License-Identifier: Apache-2.0
#include "wallet/file.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <system_error>

#include "wallet/error.hpp"

namespace {

namespace fs = std::filesystem;

class NewFile : public testing::Test {
  protected:
    void SetUp() override {
        std::string pattern = testing::TempDir() + "jot-file-XXXXXX";
        folder_ = mkdtemp(pattern.data());
    }
    void TearDown() override { fs::remove_all(folder_); }

    [[nodiscard]] auto files() const { return std::distance(fs::directory_iterator{folder_}, {}); }

    fs::path folder_;
};

TEST_F(NewFile, is_complete_and_readable_only_by_its_owner) {
    const std::string text(100'000, 'x');
    wallet::write_new_file(folder_ / "file", text);
    EXPECT_EQ(wallet::read_file(folder_ / "file", text.size()), text);
    EXPECT_EQ(fs::status(folder_ / "file").permissions(),
              fs::perms::owner_read | fs::perms::owner_write);
    EXPECT_EQ(files(), 1);
}

TEST_F(NewFile, does_not_replace_an_existing_file) {
    wallet::write_new_file(folder_ / "file", "old");
    EXPECT_THROW(wallet::write_new_file(folder_ / "file", "new"), wallet::Error);
    EXPECT_EQ(wallet::read_file(folder_ / "file", 10), "old");
    EXPECT_EQ(files(), 1);
}

TEST_F(NewFile, is_read_only_up_to_the_size_limit) {
    wallet::write_new_file(folder_ / "file", "12345");
    EXPECT_EQ(wallet::read_file(folder_ / "file", 5), "12345");
    EXPECT_THROW(wallet::read_file(folder_ / "file", 4), wallet::Error);
    EXPECT_THROW(wallet::read_file("/dev/zero", 1'000), wallet::Error);
    EXPECT_THROW(wallet::read_file(folder_ / "none", 5), std::system_error);
}

}  // namespace
