// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <vector>

#include "store/block_log.hpp"
#include "store/data_dir.hpp"
#include "store/erasable_log.hpp"

namespace store {

namespace {

class Store : public testing::Test {
  protected:
    Store() {
        std::string pattern = testing::TempDir() + "jot_store_XXXXXX";
        folder = ::mkdtemp(pattern.data());
    }
    ~Store() override { std::filesystem::remove_all(folder); }
    std::vector<std::string> read_back(BlockLog::OpenResult* report = nullptr) const {
        std::vector<std::string> records;
        BlockLog log{folder + "/blocks.log"};
        const auto result = log.open([&](std::string_view lines) { records.emplace_back(lines); });
        if (report != nullptr) *report = result;
        return records;
    }
    std::string folder;
};

}  // namespace

TEST_F(Store, an_erasable_log_keeps_no_old_text_and_survives_a_crash_at_each_byte) {
    using Texts = std::map<base::Hash, std::string>;
    const auto path = folder + "/private.log";
    const auto open_and_write = [&](const std::vector<ErasableLog::Change>& changes) {
        Texts texts;
        ErasableLog log{path, [&](const base::Hash& key, std::string_view text) {
                            texts[key] = text;
                            return true;
                        }};
        EXPECT_EQ(log.damaged_lines(), 0);
        log.compact();
        log.write(changes);
        return texts;
    };
    const auto a = base::sha256("a");
    const auto b = base::sha256("b");
    open_and_write({{a, "old"}, {b, "gone"}});
    const auto before = *read_file(path, 1'000);
    open_and_write({{a, "new"}, {b, std::nullopt}});
    const auto after = *read_file(path, 1'000);
    EXPECT_FALSE(after.contains("old") || after.contains("gone"));
    EXPECT_EQ(open_and_write({}), (Texts{{a, "new"}}));

    const auto appended = before + after.substr(before.size());
    for (std::size_t at = 0; at < after.size(); ++at) {
        const bool was_appending = at >= before.size();
        write_file(path,
                   was_appending ? appended.substr(0, at)
                                 : after.substr(0, at) + appended.substr(at),
                   0600);
        open_and_write({{b, "next"}});
        EXPECT_EQ(open_and_write({}), (Texts{{a, was_appending ? "old" : "new"}, {b, "next"}}));
    }
}

TEST_F(Store, a_log_returns_the_appended_records) {
    {
        BlockLog log{folder + "/blocks.log"};
        log.open([](std::string_view) {});
        log.append("a.b.c\n");
        log.append("d.e.f\ng.h.i\n");
    }
    EXPECT_EQ(read_back(), (std::vector<std::string>{"a.b.c\n", "d.e.f\ng.h.i\n"}));
}

TEST_F(Store, a_log_drops_an_unfinished_last_record_and_can_be_continued) {
    const std::string path = folder + "/blocks.log";
    {
        BlockLog log{path};
        log.open([](std::string_view) {});
        log.append("first\n");
    }
    const auto whole = std::filesystem::file_size(path);
    {
        BlockLog log{path};
        log.open([](std::string_view) {});
        log.append("second\n");
    }
    const auto full = *read_file(path, 10'000);
    for (std::size_t size = whole + 1; size < full.size(); ++size) {
        write_file(path, std::string_view{full}.substr(0, size), 0644);
        BlockLog::OpenResult result;
        EXPECT_EQ(read_back(&result), std::vector<std::string>{"first\n"}) << size;
        EXPECT_EQ(result.unfinished_bytes, static_cast<std::int64_t>(size - whole));
        EXPECT_EQ(result.damaged_copy, "");
        BlockLog log{path};
        log.open([](std::string_view) {});
        log.append("third\n");
        EXPECT_EQ(read_back(), (std::vector<std::string>{"first\n", "third\n"}));
    }
}

TEST_F(Store, a_flipped_bit_loses_only_its_own_record) {
    const std::string path = folder + "/blocks.log";
    std::size_t first = 0;
    {
        BlockLog log{path};
        log.open([](std::string_view) {});
        log.append("first\n");
        first = std::filesystem::file_size(path);
        log.append("second\n");
    }
    const auto full = *read_file(path, 10'000);
    for (std::size_t at = 0; at < full.size(); ++at) {
        auto changed = full;
        changed[at] = static_cast<char>(changed[at] ^ 4);
        write_file(path, changed, 0644);
        EXPECT_EQ(read_back(), std::vector<std::string>{at < first ? "second\n" : "first\n"}) << at;
    }
}

TEST_F(Store, a_damaged_log_is_kept_and_replaced_by_its_intact_records) {
    const std::string path = folder + "/blocks.log";
    {
        BlockLog log{path};
        log.open([](std::string_view) {});
        for (const char* lines : {"a.b.c\n", "d.e.f\n", "g.h.i\nj.k.l\n", "m.n.o\n"})
            log.append(lines);
    }
    auto damaged = *read_file(path, 10'000);
    damaged[damaged.find("d.e.f")] = '#';
    damaged.resize(damaged.size() - 3);  // makes the last record unfinished
    write_file(path, damaged, 0644);
    {
        BlockLog log{path};
        std::vector<std::string> records;
        const auto result = log.open([&](std::string_view lines) { records.emplace_back(lines); });
        EXPECT_EQ(records, (std::vector<std::string>{"a.b.c\n", "g.h.i\nj.k.l\n"}));
        EXPECT_EQ(result.records, 2);
        EXPECT_GT(result.damaged_bytes, 0);
        EXPECT_GT(result.unfinished_bytes, 0);
        EXPECT_EQ(result.damaged_copy, path + ".damaged-1");
        EXPECT_EQ(read_file(result.damaged_copy, 10'000), damaged);
        log.append("d.e.f\n");
    }
    BlockLog::OpenResult result;
    EXPECT_EQ(read_back(&result),
              (std::vector<std::string>{"a.b.c\n", "g.h.i\nj.k.l\n", "d.e.f\n"}));
    EXPECT_EQ(result.damaged_copy, "");
    write_file(path, "no record\n", 0644);
    EXPECT_TRUE(read_back(&result).empty());
    EXPECT_EQ(result.damaged_copy, path + ".damaged-2");
}

TEST_F(Store, a_full_disk_does_not_change_the_log) {
    const std::string path = folder + "/blocks.log";
    const pid_t child = ::fork();
    ASSERT_GE(child, 0);
    if (child == 0) {
        BlockLog log{path};
        log.open([](std::string_view) {});
        log.append("first\n");
        ::signal(SIGXFSZ, SIG_IGN);
        const rlimit small{200, 200};
        ::setrlimit(RLIMIT_FSIZE, &small);
        try {
            log.append(std::string(5'000, 'x') + '\n');
        } catch (const std::system_error&) {
            ::_exit(std::filesystem::file_size(path) < 200 ? 0 : 2);
        }
        ::_exit(1);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    EXPECT_EQ(status, 0);
    EXPECT_EQ(read_back(), std::vector<std::string>{"first\n"});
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
