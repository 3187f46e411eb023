// SPDX-License-Identifier: Apache-2.0
#include "os/whole_file.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <atomic>
#include <csignal>
#include <filesystem>
#include <system_error>
#include <thread>
#include <vector>

#include "tests/support/temporary_folder.hpp"

namespace os {

struct WholeFile : testing::Test {
    [[nodiscard]] auto count_files() const {
        return std::distance(std::filesystem::directory_iterator{folder.path()}, {});
    }

    TemporaryFolder folder;
    std::string path = folder / "file";
};

TEST_F(WholeFile, is_replaced_unless_it_must_be_new) {
    EXPECT_EQ(read_file(path, 10), std::nullopt);
    EXPECT_TRUE(write_new_file(path, "first", 0600));
    write_file(path, "second", 0600);
    EXPECT_FALSE(write_new_file(path, "third", 0600));
    EXPECT_EQ(read_file(path, 6), "second");
    EXPECT_THROW(read_file(path, 5), std::system_error);
    EXPECT_EQ(count_files(), 1);
}

TEST_F(WholeFile, is_created_once_when_threads_compete) {
    std::atomic<int> written = 0;
    std::vector<std::jthread> threads(8);
    for (char letter = 'a'; auto& thread : threads)
        thread = std::jthread{[&, own = std::string(1'000, letter++)] {
            if (write_new_file(path, own, 0600)) ++written;
        }};
    threads.clear();
    EXPECT_EQ(written, 1);
    EXPECT_EQ(count_files(), 1);
    const auto text = read_file(path, 1'000).value();
    EXPECT_EQ(text, std::string(1'000, text.front()));
}

TEST_F(WholeFile, changes_nothing_when_the_disk_is_full) {
    write_file(path, "old", 0600);
    const std::string text(2'000, 'x');
    rlimit before{};
    getrlimit(RLIMIT_FSIZE, &before);
    const rlimit small{.rlim_cur = 1'000, .rlim_max = before.rlim_max};
    const auto old_handler = std::signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &small);
    EXPECT_THROW(write_file(path, text, 0600), std::system_error);
    EXPECT_THROW((void)write_new_file(folder / "new", text, 0600), std::system_error);
    setrlimit(RLIMIT_FSIZE, &before);
    std::signal(SIGXFSZ, old_handler);
    EXPECT_EQ(read_file(path, 10), "old");
    EXPECT_EQ(count_files(), 1);
}

}  // namespace os
