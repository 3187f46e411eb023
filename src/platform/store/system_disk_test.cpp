// SPDX-License-Identifier: Apache-2.0
#include "store/system_disk.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

namespace store {

namespace {

class RealDisk : public testing::Test {
  protected:
    ~RealDisk() override { std::filesystem::remove_all(root); }

    std::string root = testing::TempDir() + "jot_disk_XXXXXX";
    SystemDisk files{::mkdtemp(root.data())};
};

}  // namespace

TEST_F(RealDisk, creates_lists_and_removes_files_and_folders) {
    files.create_folder("a/b");
    disk::replace_file(files, "a/c", "text");
    EXPECT_EQ(files.list("a"), (std::vector<std::string>{"b", "c"}));
    EXPECT_EQ(files.open("a/c")->read_at(1, SIZE_MAX), "ext");
    EXPECT_EQ(files.open("a/c")->read_at(UINT64_MAX, 1), "");
    files.remove("a");
    EXPECT_EQ(files.open("a/c"), nullptr);
    EXPECT_TRUE(files.list("a").empty());
}

TEST_F(RealDisk, a_mapping_follows_a_growing_file_and_outlives_it) {
    const auto mapping = files.create("a")->map(1U << 30U);
    const std::string text(100'000, 'x');
    files.open("a")->append(text);
    files.create("a")->append("another file");
    EXPECT_EQ(std::string(mapping.get(), text.size()), text);
}

TEST_F(RealDisk, a_full_disk_has_its_own_exception) {
    EXPECT_THROW(SystemDisk{"/dev"}.open("full")->append("x"), disk::NoSpace);
}

TEST_F(RealDisk, an_append_that_fails_halfway_leaves_the_file_unchanged) {
    disk::replace_file(files, "a", "first");
    const auto append_too_much = [&] {
        std::signal(SIGXFSZ, SIG_IGN);
        const rlimit small{200, 200};
        ::setrlimit(RLIMIT_FSIZE, &small);
        try {
            files.open("a")->append(std::string(5'000, 'x'));
        } catch (const std::system_error&) {
            ::_exit(0);
        }
    };
    EXPECT_EXIT(append_too_much(), testing::ExitedWithCode(0), "");
    EXPECT_EQ(disk::read_file(files, "a", 1'000), "first");
}

// Threat: crash-during-write
TEST_F(RealDisk, a_failed_sync_ends_the_process) {
    EXPECT_EXIT(SystemDisk{"/dev"}.open("full")->sync(), testing::ExitedWithCode(3),
                "/dev/full could not be written");
}

}  // namespace store
