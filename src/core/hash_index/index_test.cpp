// SPDX-License-Identifier: Apache-2.0
#include "hash_index/index.hpp"

#include <gtest/gtest.h>

#include <map>
#include <random>

#include "disk/memory_disk.hpp"
#include "ledger/state.hpp"

namespace hash_index {

namespace {

using Model = std::map<base::Hash, std::string>;

struct HashIndex : testing::Test {
    HashIndex() { open(); }

    void open() { index.emplace(disk, ledger::DamageReporter{"runs"}, 8); }
    /// Every fourth key begins with zeros, as an attacker would choose them.
    base::Hash choose_key(std::uint64_t keys) {
        const auto number = random() % keys;
        auto key = base::sha256(std::to_string(number));
        if (number % 4 == 0) std::fill_n(key.begin(), 5, 0);
        return key;
    }
    void change(std::uint64_t count, std::uint64_t keys) {
        for (; count > 0; --count) {
            const auto key = choose_key(keys);
            if (random() % 4 == 0) {
                index->erase(key);
                model.erase(key);
            } else {
                index->put(key, model[key] = std::to_string(10'000'000 + (random() % 1'000'000)));
            }
        }
    }
    static Model read_all(const Version& version, const base::Hash& from = {}) {
        Model entries;
        for (Cursor cursor{version, from}; const auto entry = cursor.next();) {
            EXPECT_TRUE(entries.empty() || entries.rbegin()->first < entry->key);
            if (!entry->value.empty())
                entries.emplace_hint(entries.end(), entry->key, entry->value);
        }
        return entries;
    }

    std::mt19937_64 random{1};
    disk::MemoryDisk disk{0};
    std::optional<Index> index;
    Model model;
};

TEST_F(HashIndex, reads_a_run_with_slow_checksums_until_a_merge_converts_it) {
    const auto key = base::sha256("old");
    index->put(key, "12345678");
    index->save("");
    index.reset();
    auto page = disk.open("runs-0-0")->read_at(0, ledger::kPageBytes);
    const auto old_entry =
        page.substr(0, 40).append(base::view(base::sha256(page.substr(0, 40))).substr(0, 8));
    ASSERT_FALSE(page.starts_with(old_entry));
    page.replace(0, old_entry.size(), old_entry);
    disk::replace_file(disk, "runs-0-0",
                       page + std::string{ledger::stored_bytes(ledger::checksum_of(page))});
    open();
    for (int save = 0; save < 4; ++save) {
        EXPECT_EQ(index->version().find(key), "12345678");
        index->save("");
    }
    EXPECT_FALSE(disk.exists("runs-0-0"));
    EXPECT_FALSE(disk.open("runs-0-3")->read_at(0, ledger::kPageBytes).contains(old_entry));
}

TEST_F(HashIndex, answers_like_a_map_in_each_version_while_long_merges_are_unfinished) {
    constexpr std::uint64_t kKeys = 80'000;
    std::vector<std::pair<Version, Model>> earlier;
    int unfinished = 0;
    for (int save = 0; save < 100; ++save) {
        change(random() % 2'000, kKeys);
        if (save % 40 == 20) earlier.emplace_back(index->version(), model);
        for (int i = 0; i < 100; ++i) {
            const auto key = choose_key(kKeys);
            ASSERT_EQ(index->version().find(key), model.contains(key) ? model[key] : "");
        }
        index->save(std::to_string(save));
        ASSERT_LE(index->version().runs->size(), 14U);
        unfinished += disk.files().size() > index->version().runs->size() ? 1 : 0;
    }
    EXPECT_GT(unfinished, 0);
    for (const auto& [version, then] : earlier) EXPECT_TRUE(read_all(version) == then);
    change(100, kKeys);
    const auto middle = std::next(model.begin(), std::ssize(model) / 2);
    EXPECT_TRUE(read_all(index->version(), middle->first) == Model(middle, model.end()));
}

TEST_F(HashIndex, has_the_entries_of_the_last_or_the_interrupted_save_after_a_power_cut) {
    std::map<std::string, Model> saves{{"", {}}};
    std::string finished;
    for (int round = 0; round < 150; ++round) {
        std::string begun = finished;
        disk.cut_power_after(random() % 40);
        try {
            for (open();; finished = begun) {
                change(10, 100);
                saves[begun = std::to_string(saves.size())] = model;
                index->save(begun);
            }
        } catch (const disk::PowerCut&) {
            disk.restart([&](std::uint64_t bound) { return random() % bound; });
        }
        open();
        ASSERT_TRUE(index->mark() == finished || index->mark() == begun);
        model = saves.at(finished = index->mark());
        ASSERT_EQ(read_all(index->version()), model);
        ASSERT_EQ(disk.files().size(), index->version().runs->size());
    }
}

TEST_F(HashIndex, skips_a_run_for_nearly_all_keys_that_it_lacks) {
    change(3'000, 100'000);
    base::Hash highest;
    highest.fill(0xff);
    for (const auto& key : {base::Hash{}, highest}) index->put(key, model[key] = "extremes");
    index->save("");
    const auto& version = index->version();
    for (const auto& [key, value] : model) ASSERT_EQ(version.find(key), value);
    for (const auto& [key, value] : model)
        ASSERT_EQ(Cursor(version.narrowed_to(key), key).next().value().value, value);
    std::size_t searched = 0;
    for (int i = 0; i < 1'000; ++i)
        searched += version.narrowed_to(base::sha256("absent" + std::to_string(i))).runs->size();
    EXPECT_LT(searched, 50U);
}

TEST_F(HashIndex, never_takes_a_damaged_key_for_a_missing_one) {
    for (const int searches_before : {1, 2, 100}) {
        const auto key = base::sha256("key");
        index->clear();
        index->put(key, "12345678");
        index->save("");
        for (int i = 0; i < searches_before; ++i) ASSERT_EQ(index->version().find(key), "12345678");
        disk.damage("runs-0-0", 7);
        for (int i = 0; i < 5; ++i)
            EXPECT_THROW(static_cast<void>(index->version().find(key)), ledger::DamagedFile);
    }
}

TEST_F(HashIndex, keeps_its_entries_in_memory_while_the_disk_is_full) {
    for (std::uint64_t capacity = 0; capacity < 200'000; capacity += 5'000) {
        disk.set_capacity(capacity);
        change(50, 1'000);
        index->save("");
        ASSERT_EQ(read_all(index->version()), model);
    }
    open();
    EXPECT_EQ(read_all(index->version()), model);
}

TEST_F(HashIndex, finds_damage_in_a_page_that_has_matched_before) {
    change(500, 1'000);
    index->save("");
    ASSERT_EQ(read_all(index->version()), model);
    while (!index->check_next_part()) continue;
    disk.damage("runs-0-0", 5'000);
    EXPECT_THROW(read_all(index->version()), ledger::DamagedFile);
    EXPECT_THROW(index->check_next_part(), ledger::DamagedFile);
    EXPECT_TRUE(index->check_next_part());
}

}  // namespace

}  // namespace hash_index
