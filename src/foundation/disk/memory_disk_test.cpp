// SPDX-License-Identifier: Apache-2.0
#include "disk/memory_disk.hpp"

#include <gtest/gtest.h>

#include <random>
#include <set>

namespace disk {

namespace {

using Texts = std::set<std::string>;

/// Returns all contents that the file "d/a" can have if the power fails after `write`.
Texts outcomes_of(const std::function<void(MemoryDisk&)>& write) {
    Texts outcomes;
    std::mt19937_64 random{1};
    for (int round = 0; round < 300; ++round) {
        MemoryDisk disk;
        disk.create_folder("d");
        replace_file(disk, "d/a", "old");
        write(disk);
        disk.restart([&](std::uint64_t bound) { return random() % bound; });
        outcomes.insert(read_file(disk, "d/a", 10'000).value_or("missing"));
    }
    return outcomes;
}

}  // namespace

TEST(MemoryDisk, an_unsynced_write_is_lost_or_torn_at_sectors) {
    const auto first = "old" + std::string(509, 'x');
    const auto zeros = "old" + std::string(509, '\0');
    EXPECT_EQ(outcomes_of([](Disk& disk) { disk.open("d/a")->append(std::string(510, 'x')); }),
              (Texts{"old", first, first + 'x', first + '\0', zeros + 'x', zeros + '\0'}));
    EXPECT_EQ(outcomes_of([](Disk& disk) { disk.open("d/a")->truncate(1); }), (Texts{"old", "o"}));
}

TEST(MemoryDisk, a_name_is_safe_only_after_a_sync_of_its_own_folder) {
    const auto outcomes_after_sync_of = [](const std::string& folder) {
        return outcomes_of([&](Disk& disk) {
            disk.create("d/a")->sync();
            disk.sync_folder(folder);
        });
    };
    EXPECT_EQ(outcomes_after_sync_of(""), (Texts{"old", "missing", ""}));
    EXPECT_EQ(outcomes_after_sync_of("d"), Texts{""});
}

TEST(MemoryDisk, a_new_folder_has_no_files_of_a_removed_one) {
    const auto recreate = [](Disk& disk) {
        disk.create("d/a")->sync();
        disk.remove("d");
        disk.create_folder("d");
    };
    EXPECT_EQ(outcomes_of(recreate), Texts{"missing"});
}

TEST(MemoryDisk, a_replaced_file_is_old_or_new_after_a_power_cut_before_each_write) {
    for (std::uint64_t writes = 0; writes < 5; ++writes) {
        const auto outcomes = outcomes_of([&](MemoryDisk& disk) {
            disk.cut_power_after(writes);
            EXPECT_THROW(replace_file(disk, "d/a", "new"), PowerCut);
        });
        EXPECT_EQ(outcomes, (writes < 4 ? Texts{"old"} : Texts{"old", "new"}));
    }
}

TEST(MemoryDisk, a_mapping_shows_growth_and_damage_and_outlives_its_file) {
    MemoryDisk disk;
    const auto mapping = disk.create("a")->map(std::uint64_t{1} << 38U);
    disk.open("a")->append("bb");
    disk.damage("a", 1);
    disk.remove("a");
    EXPECT_EQ(std::string(mapping.get(), 2), "bc");
}

}  // namespace disk
