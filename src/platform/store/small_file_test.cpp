// SPDX-License-Identifier: Apache-2.0
#include "store/small_file.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "os/whole_file.hpp"
#include "tests/support/temporary_folder.hpp"

namespace store {

// The test `node_files` fills a real disk.
TEST(SmallFile, leaves_no_earlier_text_in_its_spare_files) {
    const TemporaryFolder home;
    prepare_spare_files(home.path());
    os::write_file(home / "spare/mail.txt.1", "anna", 0600);
    std::filesystem::create_hard_link(home / "spare/mail.txt.1", home / "mail.txt");
    prepare_spare_files(home.path());
    EXPECT_EQ(os::read_file(home / "mail.txt", 100), "anna");

    write_small_file(home / "mail.txt", "bo");
    EXPECT_EQ(os::read_file(home / "mail.txt", 100), "bo");
    EXPECT_EQ(os::read_file(home / "spare/mail.txt.1", 100), "\n\n\n\n");
}

}  // namespace store
