// SPDX-License-Identifier: Apache-2.0
#include "chain_store/generations.hpp"

#include <mutex>
#include <thread>

#include "disk/memory_disk.hpp"
#include "ledger/base_writer.hpp"
#include "ledger/state_fixture.hpp"

namespace chain_store {

namespace {

using ledger::DamagedFile;
using ledger::State;

base::BlockId id_at(std::int64_t height) { return {base::sha256(std::to_string(height))}; }

struct RandomBlock {
    ledger::RecordDiff diff;
    ledger::NaiveState naive;
    State state;  // without files
};

const RandomBlock& block_at(std::int64_t height) {
    static const auto blocks = [] {
        ledger::RandomChanges random{3};
        std::vector<RandomBlock> made(1);
        while (made.size() <= 120) {
            const auto diff = random.diff(30);
            made.push_back({diff, made.back().naive.with(diff), made.back().state.with(diff)});
        }
        return made;
    }();
    return blocks.at(static_cast<std::size_t>(height));
}

std::string base_at(std::int64_t height) {
    return ledger::write_base(block_at(height).state, {height}, id_at(height));
}

/// Uses Generations as a node does.
struct Saver {
    explicit Saver(std::uint64_t step = 4'096) : step_bytes{step} {
        disk.create_folder("state");
        Generations::create(disk, "state", id_at(0), {});
        open();
    }
    void open() {
        store.reset();
        const auto note = [this](const std::string& path) { damaged = path; };
        store.emplace(disk, "state", base::Height{committed},
                      GenerationOptions{50, note, step_bytes});
    }
    void append(std::int64_t height, const State& state) {
        store->append({height}, id_at(height), height % 4 == 0, state);
    }
    void save(std::int64_t last) {
        for (auto height = committed + 1; height <= last; ++height)
            append(height, block_at(height).state);
        store->sync();
        committed = last;
    }
    void save_and_switch(std::int64_t last) {
        save(last);
        while (store->due_base_bytes()) store->write_base_step();
    }
    void check_all() {
        while (!store->check_next_part()) {
        }
    }
    [[nodiscard]] State tip() const { return store->saved()->state({committed}).value(); }
    [[nodiscard]] std::int64_t base_height() const { return store->saved()->base_height().value; }
    void expect_intact() {
        check_all();
        block_at(committed).naive.expect_same(tip(), random);
        EXPECT_TRUE(disk::read_file(disk, store->bases().front().path, 1 << 20) ==
                    base_at(base_height()));
    }

    disk::MemoryDisk disk;
    ledger::RandomChanges random{4};
    std::uint64_t step_bytes;
    std::int64_t committed = 0;
    std::string damaged;
    std::optional<Generations> store;
};

}  // namespace

TEST(Generations, keep_all_states_since_the_base_through_switches_and_restarts) {
    Saver saver{512};
    auto& random = saver.random;
    int switches = 0;
    for (std::int64_t height = 1; height <= 120 && !HasFailure(); ++height) {
        const auto state = saver.tip().with(block_at(height).diff);
        for (auto n = random.below(30); n > 0; --n) switches += saver.store->write_base_step();
        if (random.below(30) == 0) saver.store->cancel_switch();
        if (random.below(20) == 0) {  // this state is written, but not committed
            saver.append(height, saver.tip().with(random.diff(30)));
            saver.store->sync();
            saver.open();
        }
        saver.append(height, state);
        saver.save(height);
        saver.expect_intact();
        const auto saved = saver.store->saved();
        const auto earlier = (saver.base_height() + height) / 2;
        block_at(earlier).naive.expect_same(saved->state({earlier}).value(), random);
        EXPECT_FALSE(saved->state({saver.base_height() - 1}) || saved->state({height + 1}));
    }
    EXPECT_GT(switches, 4);
}

TEST(Generations, move_a_child_onto_its_saved_parent_without_applying_it_again) {
    Saver saver;
    saver.save_and_switch(12);
    const auto child = saver.tip().with(block_at(13).diff).with(block_at(14).diff);
    saver.save(13);
    const auto moved = child.moved_onto(saver.tip());
    EXPECT_EQ(moved.version().log().last_step(), child.version().log().last_step());
    block_at(14).naive.expect_same(moved, saver.random);
}

TEST(Generations, make_a_base_due_at_the_first_checkpoint_with_enough_changes) {
    Saver saver;
    const auto change = [&](int records, const char* text) {
        for (int block = 0; block < 4; ++block) {  // only the first block has an effect
            ledger::RecordDiff diff;
            for (int i = 0; i < records; ++i) diff[{"notes", std::to_string(i)}] = text;
            EXPECT_FALSE(saver.store->due_base_bytes());
            saver.append(saver.committed + 1, saver.tip().with(diff));
            saver.save(saver.committed + 1);
        }
        saver.save_and_switch(saver.committed);
        return saver.base_height();
    };
    EXPECT_EQ(change(49, "1"), 0);
    EXPECT_EQ(change(1, "2"), 8);
    EXPECT_EQ(change(302, "3"), 12);
    EXPECT_EQ(change(99, "4"), 12);
    EXPECT_EQ(change(1, "5"), 20);
}

TEST(Generations, choose_the_same_base_when_behind_and_after_a_snapshot) {
    Saver steady;
    for (int height = 1; height <= 30; ++height) steady.save_and_switch(height);
    Saver newcomer;
    newcomer.store.reset();
    newcomer.committed = steady.base_height();
    newcomer.disk.create("download")->append(base_at(newcomer.committed));
    Generations::install(newcomer.disk, "state", "download");
    newcomer.disk.restart([](std::uint64_t) { return 0U; });
    newcomer.open();
    newcomer.expect_intact();

    for (int height = 31; height <= 119; ++height) steady.save_and_switch(height);
    Saver behind;
    for (Saver* other : {&newcomer, &behind}) {
        other->save_and_switch(119);
        EXPECT_EQ(other->base_height(), steady.base_height());
        other->expect_intact();
    }
    EXPECT_EQ(behind.store->bases().size(), 1U);
    EXPECT_EQ(steady.store->bases().size(), 2U);
    EXPECT_EQ(steady.disk.files().size(), 8U);
    EXPECT_TRUE(steady.store->delete_previous_base());
    steady.open();
    EXPECT_FALSE(steady.store->delete_previous_base());
    EXPECT_EQ(steady.disk.files().size(), 6U);
}

TEST(Generations, lose_nothing_committed_in_a_crash_after_any_write) {
    for (std::uint64_t round = 0; !HasFailure(); ++round) {
        Saver saver;
        ledger::RandomChanges random{round};
        saver.disk.cut_power_after(round / 2);
        try {
            for (const int height : {10, 18}) saver.save_and_switch(height);
            EXPECT_EQ(saver.store->bases().size(), 2U);
            return;
        } catch (const disk::PowerCut&) {
        }
        if (round % 2 == 1) {  // the process is killed, and the power fails later
            saver.disk.restart_process();
            saver.open();
            saver.save(saver.committed + 1);
        }
        saver.store.reset();
        saver.disk.restart([&](std::uint64_t bound) { return random.below(bound); });
        saver.open();
        saver.save_and_switch(saver.committed + 1);
        saver.expect_intact();
    }
}

TEST(Generations, continue_after_a_full_disk) {
    Saver saver;
    int failures = 0;
    for (std::uint64_t free = 0; saver.committed < 10 || saver.store->due_base_bytes();) {
        saver.disk.set_capacity(saver.disk.used_bytes() + free);
        const auto before = saver.disk.used_bytes();
        try {
            saver.save_and_switch(10);
        } catch (const disk::NoSpace&) {
            ++failures;
            EXPECT_EQ(saver.disk.files().size(), 6U);
            saver.check_all();
        }
        free = saver.disk.used_bytes() == before ? free + (free / 4) + 7 : 0;
    }
    EXPECT_GT(failures, 20);
    saver.open();
    saver.expect_intact();
}

// Threat: damaged-state
TEST(Generations, report_a_damaged_truncated_or_missing_file) {
    for (std::size_t round = 0; round < 6 * 5; ++round) {
        Saver saver;
        saver.save_and_switch(23);
        const auto path = saver.disk.files().at(round / 5);
        SCOPED_TRACE(path);
        const auto size = saver.disk.open(path)->size();
        const auto how = round % 5;
        if (how < 3) saver.disk.damage(path, (size - 1) * how / 2);
        if (how == 3) saver.disk.open(path)->truncate(size - 1);
        if (how == 4) {
            saver.disk.remove(path);
        } else {
            EXPECT_THROW(saver.check_all(), DamagedFile);
        }
        saver.damaged = "none";
        const auto start = [&] {
            saver.open();
            if (how >= 3) return;
            saver.save(26);  // must not hide the damage under a new checksum
            saver.check_all();
        };
        EXPECT_THROW(start(), DamagedFile);
        EXPECT_TRUE(path.starts_with(saver.damaged));
    }
}

// Threat: damaged-state
TEST(Generations, never_return_a_damaged_text) {
    // The text lies in the incomplete page of the log, in a complete page, and in the base.
    for (const int height : {1, 3, 12}) {
        Saver saver;
        saver.append(1, saver.tip().with({{{"grades", "a"}, "123456"}}));
        saver.save(1);
        while (saver.committed < height) {
            const auto next = saver.committed + 1;
            saver.append(next, saver.tip().with(block_at(next).diff));
            saver.save_and_switch(next);
        }
        const auto state = saver.tip();
        EXPECT_EQ(state.get({"grades", "a"}), "123456");
        const auto path = height == 12 ? saver.store->bases().front().path : "state/log-0";
        saver.disk.damage(path, disk::read_file(saver.disk, path, 1 << 20)->find("123456"));
        EXPECT_TRUE(state.check_files_again());
        EXPECT_THROW((void)state.get({"grades", "a"}), DamagedFile);
        EXPECT_EQ(saver.damaged, path);
    }
}

TEST(Generations, delete_a_damaged_previous_base) {
    Saver saver;
    for (const int height : {10, 20}) saver.save_and_switch(height);
    const auto path = saver.store->bases().at(1).path;
    saver.disk.damage(path, 0);
    saver.expect_intact();
    EXPECT_FALSE(saver.disk.exists(path));
    EXPECT_EQ(saver.damaged, "");
}

TEST(Generations, serve_readers_on_other_threads_during_switches) {
    Saver saver;
    std::mutex mutex;
    auto published = saver.store->saved();
    const auto read = [&](const std::stop_token& stop) {
        for (ledger::RandomChanges random{5}; !stop.stop_requested();) {
            std::unique_lock lock{mutex};
            const auto saved = published;
            lock.unlock();
            const auto state = saved->state(saved->last_height()).value();
            state.check_files_again();
            block_at(saved->last_height().value).naive.expect_same(state, random);
        }
    };
    const std::array readers{std::jthread{read}, std::jthread{read}};
    for (int height = 1; height <= 120; ++height) {
        saver.save_and_switch(height);
        const std::scoped_lock lock{mutex};
        published = saver.store->saved();
    }
}

}  // namespace chain_store
