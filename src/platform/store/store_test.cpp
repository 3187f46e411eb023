// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <vector>

#include "os/whole_file.hpp"
#include "store/data_dir.hpp"
#include "store/sector_file.hpp"

namespace store {

namespace {

class Store : public testing::Test {
  protected:
    Store() {
        std::string pattern = testing::TempDir() + "jot_store_XXXXXX";
        folder = ::mkdtemp(pattern.data());
    }
    ~Store() override { std::filesystem::remove_all(folder); }
    std::string folder;
};

}  // namespace

TEST_F(Store, a_sector_file_is_overwritten_only_where_a_crash_cannot_tear_it) {
    const auto path = folder + "/votes.json";
    SectorFile file{path};
    const auto writes_in_place = [&](const std::string& text) {
        const auto old = folder + "/old";
        std::filesystem::remove(old);
        std::filesystem::create_hard_link(path, old);
        file.write(text);
        EXPECT_EQ(os::read_file(path, 1'000), text);
        return std::filesystem::equivalent(path, old);
    };
    os::write_file(path, "1", 0600);
    EXPECT_FALSE(writes_in_place("2")) << "an earlier process may not have synced the name";
    EXPECT_TRUE(writes_in_place("3"));
    EXPECT_FALSE(writes_in_place("10"));
    EXPECT_FALSE(writes_in_place("9"));
    for (const auto size : {SectorFile::kSectorBytes, SectorFile::kSectorBytes + 1}) {
        file.write(std::string(size, 'a'));
        EXPECT_EQ(writes_in_place(std::string(size, 'b')), size == SectorFile::kSectorBytes);
    }
    file.write("4");
    std::filesystem::remove(path);
    file.write("5");
    EXPECT_EQ(os::read_file(path, 1), "5");
}

TEST_F(Store, a_data_directory_cannot_be_locked_twice) {
    const std::string home = folder + "/home";
    const DataDir dir{home};
    EXPECT_THROW(DataDir{home}, std::runtime_error);
    EXPECT_EQ(std::filesystem::status(home).permissions(), std::filesystem::perms::owner_all);
}

TEST_F(Store, the_process_that_locks_a_data_directory_can_be_found) {
    const std::string home = folder + "/home";
    EXPECT_EQ(find_lock_owner(home), std::nullopt);
    {
        const DataDir dir{home};
        EXPECT_EQ(find_lock_owner(home), ::getpid());
    }
    EXPECT_EQ(find_lock_owner(home), std::nullopt) << "the lock file remains, but is not locked";
}

TEST_F(Store, a_new_data_directory_is_private_with_any_umask) {
    using std::filesystem::perms;
    const auto mode_of = [&](const std::string& name) {
        return std::filesystem::status(folder + name).permissions();
    };
    for (const mode_t mask : {0U, 022U, 0777U}) {
        const auto name = "/home" + std::to_string(mask);
        const auto before = ::umask(mask);
        create_data_dir(folder + name + '/');
        ::umask(before);
        EXPECT_EQ(mode_of(name), perms::owner_all) << mask;
    }
    std::filesystem::create_directory(folder + "/shared");
    std::filesystem::permissions(folder + "/shared", perms::owner_all | perms::group_read);
    create_data_dir(folder + "/shared");
    EXPECT_EQ(mode_of("/shared"), perms::owner_all | perms::group_read)
        << "the mode of an existing directory";
}

TEST_F(Store, a_file_is_read_only_up_to_the_size_limit) {
    const DataDir home{folder + "/home"};
    EXPECT_FALSE(home.read_file("a.txt", 10).has_value());
    home.write_file("a.txt", "hello", 0600);
    EXPECT_EQ(home.read_file("a.txt", 10), "hello");
    EXPECT_THROW((void)home.read_file("a.txt", 4), std::system_error);
    EXPECT_THROW(home.write_file("none/a.txt", "x", 0600), std::system_error);
}

}  // namespace store
