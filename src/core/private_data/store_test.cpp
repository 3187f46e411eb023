// SPDX-License-Identifier: Apache-2.0
#include "private_data/store.hpp"

#include <gtest/gtest.h>

#include <random>

#include "contract/disclosure.hpp"
#include "ledger/private_values/digests.hpp"
#include "private_data/store_fixture.hpp"

namespace private_data {

namespace {

using Texts = std::map<base::ValueId, std::string>;

struct PrivateStore : testing::Test {
    static constexpr int kWaitSeconds = 10;

    PrivateStore() { open(); }

    void open(char key = 'k') {
        store.reset();
        lines_read = 0;
        store.emplace(open_test_store(disk, {8, [this] { ++lines_read; }, kWaitSeconds}, key));
    }
    static base::ValueId id_of(std::uint64_t number) {
        return {base::sha256(std::to_string(number))};
    }
    void add(std::uint64_t number, const std::string& text) {
        const base::Time received{static_cast<std::int64_t>(number)};
        store->add(Content::of_value(id_of(number), {{}, received}, text, {}, true));
        model[id_of(number)] = text;
    }
    void fill(std::uint64_t count) {
        for (std::uint64_t number = 0; number < count; ++number) {
            add(number, "value " + std::to_string(number));
            store->write();
        }
    }
    void erase(std::uint64_t number) {
        if (const auto item = store->items().find_value(id_of(number))) store->erase(*item);
        model.erase(id_of(number));
    }
    void confirm(std::uint64_t number, const base::WalletId& keeper = {}) {
        const auto before = store->items().find_value(id_of(number)).value();
        auto after = before;
        after.copy = Copy{Copy::Kind::reader, keeper, {77}};
        after.is_only_here = after.needs_copy = false;
        store->update(before, after);
    }
    void write_old_files() {
        store.reset();
        std::string lines;
        for (std::uint64_t number = 0; number < 20; ++number)
            lines += make_old_value_line(id_of(number),
                                         model[id_of(number)] = "old " + std::to_string(number));
        disk::replace_file(disk, kLogFile, lines + "    \n seal 00\n");
        disk.remove(kIndexFolder);
        disk.create_folder(kIndexFolder);
        disk::replace_file(disk, "private_index/run-0-0", std::string(4'104, 'x'));
    }
    bool has_old_data() {
        return log().contains(id_of(0).hex()) || disk.exists("private.log.new") ||
               disk.exists("private_index/run-0-0");
    }
    Texts read_index() {
        Texts texts;
        std::optional<base::Hash> next;
        for (const auto& item : store->items().list(next, SIZE_MAX))
            if (const auto text = store->read(item)) texts[item.id] = *text;
        store->write();
        EXPECT_EQ(store->totals().values, std::ssize(texts));
        return texts;
    }
    std::string log() { return disk::read_file(disk, kLogFile, SIZE_MAX).value(); }
    /// Returns what somebody with the key finds in the file.  All other lines must be blank.
    Texts read_log() {
        Texts texts;
        ErasableLog{disk, kLogFile}.for_each(0, [&](const Line&, std::string_view line) {
            if (const auto content = Content::decrypt(line, *make_test_keys('k')))
                EXPECT_TRUE(texts.emplace(content->id, content->text).second);
            else
                EXPECT_TRUE(line.starts_with(" seal ") || line.find_first_not_of(' ') == line.npos);
            return true;
        });
        return texts;
    }

    void run_second() {
        store->tick();
        if (store->needs_write()) store->write();
    }
    /// Leaves the values from 100 to 139, and stops before the first step of a compaction.
    void erase_most() {
        fill(140);
        for (std::uint64_t number = 0; number < 100; ++number) erase(number);
        for (int second = 1; second < kWaitSeconds; ++second) run_second();
    }
    std::string read_copy() {
        return disk::read_file(disk, "private.log.new", SIZE_MAX).value_or("");
    }
    void copy_some_lines() {
        for (int second = 0; second < 100 && read_copy().size() < 1'000; ++second) run_second();
        ASSERT_FALSE(read_copy().empty());
    }
    void finish_compaction() {
        for (int second = 0; second < 100 && store->compactions() == 0; ++second) run_second();
    }

    disk::MemoryDisk disk{0};
    std::optional<Store> store;
    Texts model;
    int lines_read = 0;
};

}  // namespace

// Threat: deleted-value, lost-values
TEST_F(PrivateStore, keeps_each_written_value_and_no_erased_one_if_the_power_fails_at_any_time) {
    std::mt19937_64 random{1};
    const auto choose = [&](std::uint64_t bound) { return random() % bound; };
    for (int round = 0; round < 200; ++round) {
        auto written = model;
        if (round % 10 == 9) disk.remove(kIndexFolder);  // as after an upgrade
        disk.cut_power_after(choose(60));
        try {
            for (open();; written = model) {
                for (int change = 0; change < 3; ++change)
                    if (const auto number = (choose(10) * 3) + static_cast<unsigned>(change);
                        choose(3) == 0)
                        erase(number);
                    else
                        add(number, std::to_string(random()));
                store->write();
            }
        } catch (const disk::PowerCut&) {
            round % 2 == 0 ? disk.restart(choose) : disk.restart_process();
        }
        open();
        auto found = read_index();
        ASSERT_EQ(found, read_log());
        for (std::uint64_t number = 0; number < 30; ++number) {
            const auto text_in = [&](const Texts& texts) {
                return texts.contains(id_of(number)) ? texts.at(id_of(number)) : "";
            };
            ASSERT_TRUE(text_in(found) == text_in(written) || text_in(found) == text_in(model));
        }
        model = std::move(found);
    }
}

// Threat: deleted-value, lost-values
TEST_F(PrivateStore, converts_old_files_although_the_power_fails_or_it_is_killed_at_any_write) {
    std::mt19937_64 random{1};
    const auto choose = [&](std::uint64_t bound) { return random() % bound; };
    bool is_complete = false;
    for (std::uint64_t round = 0; !is_complete; ++round) {
        write_old_files();
        disk.cut_power_after(round / 2);
        try {
            open();
            is_complete = true;
        } catch (const disk::PowerCut&) {
            ASSERT_LT(round, 1'000U);
        }
        round % 2 == 0 ? disk.restart(choose) : disk.restart_process();
        open();
        ASSERT_FALSE(has_old_data());
        ASSERT_EQ(store->damaged_lines(), 0);
        erase(3);
        ASSERT_EQ(read_index(), model);
        ASSERT_EQ(read_log(), model);
    }
}

TEST_F(PrivateStore, works_with_old_lines_until_the_disk_has_the_space_to_convert_them) {
    for (std::uint64_t space = 0; space < 30'000; space += 3'000) {
        write_old_files();
        disk.set_capacity(disk.used_bytes() + space);
        open();
        erase(3);
        ASSERT_EQ(read_index(), model);
        ASSERT_EQ(read_log(), model);
        disk.set_capacity(SIZE_MAX);
        add(4, "new");
        store->close();
        open();
        ASSERT_FALSE(has_old_data());
        ASSERT_EQ(read_index(), model);
    }
}

// Threat: deleted-value
TEST_F(PrivateStore, keeps_one_line_of_a_value_that_a_batch_repeats) {
    fill(2);
    store->add_all(std::vector(2, Content::of_value(id_of(0), {}, "twice", {}, true)));
    erase(0);
    store->write();
    EXPECT_EQ(read_log(), model);
}

TEST_F(PrivateStore, needs_less_than_200_bytes_for_a_short_value) {
    constexpr std::uint64_t kValues = 1'000;
    store.emplace(open_test_store(disk));
    for (std::uint64_t number = 0; number < kValues; ++number) {
        const auto value = contract::make_disclosure(
            base::view(id_of(number).hash).substr(0, contract::kSaltBytes), "ten bytes!");
        store->add(Content::of_value(ledger::value_id({}, value.digest), {}, value.text, {}, true));
    }
    store->close();
    EXPECT_LT(disk.used_bytes(), 200 * kValues);
}

TEST_F(PrivateStore, remembers_each_keeper_while_others_come_and_go) {
    const auto wallet = [](std::uint64_t number) { return base::WalletId{id_of(number).hash}; };
    fill(3);
    confirm(0, wallet(0));
    confirm(1, wallet(0));
    confirm(2, wallet(2));
    const auto earlier = store->items();
    store->close();
    open();
    for (std::uint64_t number = 3; number < 100; ++number)
        confirm(1 + (number % 2), wallet(number));
    store->close();
    open();
    EXPECT_EQ(earlier.find_value(id_of(2))->copy->keeper, wallet(2));
    EXPECT_EQ(store->items().find_value(id_of(0))->copy->keeper, wallet(0));
    EXPECT_EQ(store->items().find_value(id_of(1))->copy->keeper, wallet(98));
    EXPECT_LT(disk.used_bytes(), 10'000U);
}

TEST_F(PrivateStore, reads_only_the_last_lines_at_a_start_and_keeps_confirmations) {
    fill(300);
    confirm(5);
    store->close();
    add(300, "after the last save");
    store->write();
    open();
    EXPECT_LT(lines_read, 5);
    EXPECT_EQ(store->totals().need_copy, 300);
    EXPECT_EQ(store->items().find_value(id_of(5))->copy->confirmed, base::Time{77});
    EXPECT_EQ(read_index(), model);
}

TEST_F(PrivateStore, removes_erased_lines_at_a_start_if_they_are_half_of_the_file) {
    fill(60);
    confirm(59);
    for (std::uint64_t number = 0; number < 40; ++number) erase(number);
    store->close();
    open();
    EXPECT_FALSE(log().contains("  "));
    open();
    EXPECT_EQ(store->totals().need_copy, 19);
    EXPECT_EQ(read_index(), model);
}

TEST_F(PrivateStore, frees_the_disk_of_erased_lines_while_it_runs) {
    erase_most();
    confirm(139);
    const auto bytes = log().size();
    const auto earlier = store->items();
    finish_compaction();
    EXPECT_LT(log().size(), bytes / 3);
    EXPECT_EQ(store->totals().need_copy, 39);
    EXPECT_EQ(earlier.read_disclosure(id_of(100)), "value 100") << "Another thread can have it.";
    open();
    EXPECT_LT(lines_read, 5);
    EXPECT_EQ(store->items().find_value(id_of(139))->copy->confirmed, base::Time{77});
    EXPECT_EQ(read_index(), model);
}

// Threat: deleted-value, lost-values
TEST_F(PrivateStore, follows_the_changes_during_a_compaction) {
    erase_most();
    std::uint64_t number = 100;
    for (; number < 120 && store->compactions() == 0; ++number) {
        erase(number);
        add(number + 20, "replaced");
        add(number + 100, "new");
        confirm(number + 100);
        store->write();
        EXPECT_FALSE(read_copy().contains(id_of(number).hex().substr(0, kNameDigits)));
        run_second();
    }
    finish_compaction();
    EXPECT_GT(number, 110U) << "No step may take long.";
    ASSERT_EQ(store->compactions(), 1);
    EXPECT_EQ(store->totals().need_copy, 140 - static_cast<std::int64_t>(number));
    EXPECT_EQ(read_index(), model);
    EXPECT_EQ(read_log(), model);
}

// Threat: deleted-value, lost-values
TEST_F(PrivateStore, compacts_although_the_power_fails_or_it_is_killed_at_any_write) {
    std::mt19937_64 random{1};
    const auto choose = [&](std::uint64_t bound) { return random() % bound; };
    bool is_complete = false;
    for (std::uint64_t round = 0; !is_complete; ++round) {
        fill(20);
        add(20, std::string(20'000, 'x'));
        erase(20);
        copy_some_lines();
        erase(round % 20);
        store->write();
        const auto compactions = store->compactions();
        disk.cut_power_after(round / 2);
        try {
            for (int second = 0; store->compactions() == compactions; ++second) {
                ASSERT_LT(second, 100);
                run_second();
            }
            is_complete = true;
        } catch (const disk::PowerCut&) {
            ASSERT_LT(round, 1'000U);
        }
        round % 2 == 0 ? disk.restart(choose) : disk.restart_process();
        open();
        ASSERT_FALSE(disk.exists("private.log.new"));
        ASSERT_EQ(store->damaged_lines(), 0);
        ASSERT_EQ(read_index(), model);
        ASSERT_EQ(read_log(), model);
    }
}

TEST_F(PrivateStore, gives_up_a_compaction_on_a_full_disk_and_tries_again) {
    erase_most();
    const auto run_on_full_disk = [this] {
        disk.set_capacity(disk.used_bytes());
        for (int second = 0; second < 3 * kWaitSeconds; ++second) run_second();
        EXPECT_FALSE(disk.exists("private.log.new"));
        EXPECT_EQ(read_log(), model);
        disk.set_capacity(SIZE_MAX);
    };
    run_on_full_disk();
    copy_some_lines();
    run_on_full_disk();
    copy_some_lines();
    add(0, "It gets the space of the copy.");
    run_on_full_disk();
    finish_compaction();
    EXPECT_EQ(store->compactions(), 1);
    EXPECT_EQ(read_index(), model);
}

// Threat: lost-values
TEST_F(PrivateStore, counts_nothing_as_sent_by_an_offset_in_the_log_before_a_compaction) {
    erase_most();
    const auto text = log();
    const auto seal = text.rfind(kSealPrefix);
    const SentLog sent{text.size(), seal, text.substr(seal)};
    store->set_sent(sent);
    EXPECT_EQ(store->sent_bytes(), text.size());
    finish_compaction();
    EXPECT_EQ(store->sent_bytes(), 0U);
    fill(300);
    store->set_sent(sent);
    EXPECT_EQ(store->sent_bytes(), 0U);
}

// Threat: deleted-value
TEST_F(PrivateStore, makes_its_index_again_for_an_older_copy_of_the_log) {
    fill(20);
    store->close();
    const auto old_log = log();
    const auto old_model = model;
    erase(3);
    store->close();
    disk::replace_file(disk, kLogFile, old_log + std::string(100, ' ') + '\n');
    open();
    EXPECT_EQ(read_index(), old_model) << "Otherwise no sweep would find the value again.";
}

TEST_F(PrivateStore, refuses_another_key_and_changes_nothing) {
    fill(20);
    store->close();
    const auto before = log();
    EXPECT_THROW(open('x'), WrongKey);
    EXPECT_EQ(log(), before);
    open();
    EXPECT_LT(lines_read, 5);
}

TEST_F(PrivateStore, finds_a_damaged_line_and_a_damaged_index_in_the_background) {
    fill(300);
    store->close();
    disk.damage(kLogFile, store->items().find_value(id_of(7))->line.offset + 100);
    model.erase(id_of(7));
    for (int second = 0; second < 3; ++second) store->tick();
    EXPECT_EQ(store->damaged_lines(), 1);
    EXPECT_EQ(read_index(), model);

    disk.damage(disk::join(kIndexFolder, disk.list(kIndexFolder).front()), 10);
    const auto run_a_minute = [this] {
        for (int second = 0; second < 60; ++second) store->tick();
    };
    EXPECT_THROW(run_a_minute(), DamagedIndex);
    open();
    EXPECT_EQ(read_index(), model);
}

TEST_F(PrivateStore, counts_the_values_without_a_copy_since_a_backup) {
    fill(20);
    store->count_since(base::Time{15});
    EXPECT_EQ(store->need_copy_since(), 5);
    confirm(3);
    confirm(16);
    erase(17);
    add(30, "new");
    EXPECT_EQ(store->need_copy_since(), 4);
}

TEST_F(PrivateStore, repeats_a_write_that_a_full_disk_has_refused) {
    fill(7);
    disk.set_capacity(disk.used_bytes());
    add(0, "replaced");
    EXPECT_THROW(store->write(), disk::NoSpace);
    disk.set_capacity(SIZE_MAX);
    store->write();
    EXPECT_EQ(read_log(), model);
}

}  // namespace private_data
