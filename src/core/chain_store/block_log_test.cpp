// SPDX-License-Identifier: Apache-2.0
#include "chain_store/block_log.hpp"

#include <gtest/gtest.h>

#include <random>

#include "disk/memory_disk.hpp"

namespace chain_store {

namespace {

class LogOfBlocks : public testing::Test {
  protected:
    using Texts = std::vector<std::string>;

    LogOfBlocks() { reopen(); }

    /// Returns the records from this offset.
    Texts reopen(std::uint64_t from = 0) {
        opened = log.emplace(memory, path).open(from);
        Texts records;
        const auto skipped = log->read(from, [&](std::string_view lines, std::uint64_t) {
            records.emplace_back(lines);
            return true;
        });
        EXPECT_EQ(skipped, 0U);
        EXPECT_EQ(opened.records, std::ssize(records));
        return records;
    }
    std::string content() { return *disk::read_file(memory, path, SIZE_MAX); }
    void set_content(std::string_view text) { disk::replace_file(memory, path, text); }

    const std::string path = "blocks.log";
    disk::MemoryDisk memory;
    std::optional<BlockLog> log;
    BlockLog::OpenResult opened;
};

}  // namespace

TEST_F(LogOfBlocks, offsets_stay_valid_when_old_records_are_dropped) {
    const auto large = std::string(3'000'000, 'x') + '\n';
    const auto first = log->append("a\n");
    EXPECT_TRUE(content().starts_with("# 1 2 ")) << "the format of logs without a header";
    const auto second = log->append(large);
    log->drop_before(first);
    const auto third = log->append("c\nd\n");
    EXPECT_EQ(reopen(), (Texts{large, "c\nd\n"}));
    EXPECT_EQ(reopen(second), Texts{"c\nd\n"});
    log->drop_before(third);
    EXPECT_EQ(reopen(), Texts{});
    EXPECT_EQ(log->end(), third);
}

TEST_F(LogOfBlocks, drops_an_unfinished_last_record_and_can_be_continued) {
    const auto whole = log->append("first\n");
    log->append("second\n");
    const auto full = content();
    for (auto size = whole + 1; size < full.size(); ++size) {
        set_content(full.substr(0, size));
        EXPECT_EQ(reopen(), Texts{"first\n"}) << size;
        EXPECT_EQ(opened.unfinished_bytes, static_cast<std::int64_t>(size - whole));
        EXPECT_EQ(opened.damaged_copy, "");
        log->append("third\n");
        EXPECT_EQ(reopen(), (Texts{"first\n", "third\n"}));
    }
}

TEST_F(LogOfBlocks, a_flipped_bit_loses_only_its_own_record) {
    const auto begin = log->append("dropped\n");
    log->drop_before(begin);
    const auto header_end = content().size();
    log->append("first\n");
    const auto first_end = content().size();
    log->append("second\n");
    const auto full = content();
    for (std::size_t at = 0; at < full.size(); ++at) {
        set_content(full);
        reopen();
        memory.damage(path, at);
        EXPECT_EQ(log->has_intact_header(), at >= header_end);
        Texts expected{"first\n", "second\n"};
        if (at >= header_end) expected.erase(expected.begin() + (at < first_end ? 0 : 1));
        EXPECT_EQ(reopen(begin), expected) << at;
    }
}

TEST_F(LogOfBlocks, a_damaged_log_is_kept_and_replaced_by_its_intact_records) {
    const auto saved = log->append("a.b.c\n");
    for (const char* lines : {"d.e.f\n", "g.h.i\n", "m.n.o\n"}) log->append(lines);
    auto damaged = content();
    damaged[damaged.find("d.e.f")] = '#';
    damaged.resize(damaged.size() - 3);  // makes the last record unfinished
    set_content(damaged);
    EXPECT_EQ(reopen(saved), Texts{"g.h.i\n"});
    EXPECT_GT(opened.damaged_bytes, 0);
    EXPECT_GT(opened.unfinished_bytes, 0);
    EXPECT_EQ(disk::read_file(memory, path + ".damaged-1", SIZE_MAX), damaged);
    log->append("d.e.f\n");
    EXPECT_EQ(reopen(), (Texts{"a.b.c\n", "g.h.i\n", "d.e.f\n"}));
    EXPECT_EQ(opened.damaged_copy, "");
    set_content("no record\n");
    EXPECT_EQ(reopen(), Texts{});
    EXPECT_EQ(opened.damaged_copy, path + ".damaged-2");
}

TEST_F(LogOfBlocks, an_offset_of_another_file_hides_no_record) {
    log->append("a\n");
    EXPECT_EQ(reopen(5), Texts{"a\n"});
    const auto high = std::uint64_t{1} << 40U;
    EXPECT_EQ(reopen(high), Texts{"a\n"});
    log->append("b\n");
    EXPECT_EQ(reopen(high), (Texts{"a\n", "b\n"}));
}

TEST_F(LogOfBlocks, rewritten_records_lie_above_all_old_offsets) {
    const auto end = log->append("a\n");
    log->rewrite([](const BlockLog::Add& add) { add("b\n"); });
    EXPECT_EQ(reopen(end), Texts{"b\n"});
}

TEST_F(LogOfBlocks, a_full_disk_does_not_change_the_log) {
    const auto first = log->append("a\n");
    log->append("b\n");
    memory.set_capacity(memory.used_bytes() + 100);
    EXPECT_THROW(log->append(std::string(100, '\n')), disk::NoSpace);
    EXPECT_THROW(log->drop_before(first), disk::NoSpace);
    log->append("c\n");
    EXPECT_EQ(reopen(), (Texts{"a\n", "b\n", "c\n"}));
}

TEST_F(LogOfBlocks, a_power_cut_before_any_write_loses_no_appended_record) {
    std::mt19937_64 random{1};
    Texts appended;
    std::uint64_t saved = 0;
    for (int round = 0; round < 1'000; ++round) {
        memory.cut_power_after(random() % 20);
        try {
            for (appended = reopen(saved);;) {
                if (random() % 3 == 0) log->drop_before(saved);
                const auto lines = std::string(random() % 2'000, 'x') + '\n';
                const auto end = log->append(lines);
                appended.push_back(lines);
                if (random() % 4 != 0) continue;
                saved = end;
                appended.clear();
            }
        } catch (const disk::PowerCut&) {
            memory.restart([&](std::uint64_t bound) { return random() % bound; });
        }
        auto found = reopen(saved);
        ASSERT_EQ(opened.damaged_bytes, 0) << round;
        if (found.size() > appended.size()) appended.push_back(found.back());
        ASSERT_EQ(found, appended) << round;
    }
}

}  // namespace chain_store
