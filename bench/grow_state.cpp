// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-state HOME PRESENT WANTED adds final blocks to the data directory of a node, until
// it has WANTED courses of 300 bytes instead of PRESENT.  The last 300 blocks have 100 changes
// each, 30 of them new records.  It prints the mean milliseconds of executing one of these, for
// each value of `Pages`.  bench/stored_state.py runs this program.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <random>
#include <string>
#include <vector>

#include "bench/chain.hpp"
#include "chain_store/chain_store.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"
#include "store/system_disk.hpp"
#include "testnet/testnet.hpp"

namespace {

using base::Json;
using Clock = std::chrono::steady_clock;

constexpr std::int64_t kTimedBlocks = 100;
constexpr std::int64_t kNewPerTimedBlock = 30;
constexpr std::int64_t kNewPerBlock = 4'096;

/// What the process has done with the pages of the state that a block needs.
enum class Pages {
    unused,     // nothing, as after a start: it must map and check them, and perhaps read the disk
    used,       // it has read them before, as a node that has run for a while with enough memory
    unchecked,  // the same, but it compares their checksums again, as for a block that it has mined
};
constexpr std::array kAllPages{Pages::unused, Pages::used, Pages::unchecked};

/// The keys are scattered, which is the expensive case.
Json course_action(const char* action, std::int64_t number, char letter) {
    const auto id = base::hex(base::sha256(std::to_string(number))).substr(0, 16);
    const auto course = Json::object(
        {{"department", "Computer Science"}, {"id", id}, {"name", std::string(118, letter)}});
    return Json::object({{"action", action}, {"course", course}});
}

class GrowingChain {
  public:
    GrowingChain(const std::string& home, std::int64_t records)
        : disk_{home}, store_{disk_, "", network_.chain().genesis()}, records_{records} {
        os::write_file(home + "/registration_blocks.txt", network_.genesis_file(), 0644);
        if (const auto saved = store_.take_saved()) network_.resume_at(saved);
        while (auto block = store_.next_to_replay())
            if (block->token.header.height > network_.tip()->height())
                network_.add(std::move(*block));
    }

    [[nodiscard]] std::int64_t records() const { return records_; }

    std::vector<Json> next_actions(std::int64_t added, std::int64_t changed) {
        std::vector<Json> actions;
        for (std::int64_t i = 0; i < added; ++i)
            actions.push_back(course_action("add_course", records_++, 'a'));
        std::uniform_int_distribution<std::int64_t> any_record{0, records_ - 1};
        for (std::int64_t i = 0; i < changed; ++i)
            actions.push_back(course_action("update_course", any_record(random_), 'b'));
        return actions;
    }

    /// Returns the mean time of executing a block, in milliseconds.
    double add_timed_blocks(Pages pages) {
        std::vector<std::vector<Json>> blocks;
        for (std::int64_t i = 0; i < kTimedBlocks; ++i) {
            blocks.push_back(next_actions(kNewPerTimedBlock, 100 - kNewPerTimedBlock));
            if (pages != Pages::unused) read_records_of(blocks.back());
        }
        std::chrono::duration<double, std::milli> time{};
        for (const auto& actions : blocks) {
            if (pages == Pages::unchecked) network_.tip()->state.check_files_again();
            time += add_block(actions);
        }
        return time.count() / kTimedBlocks;
    }

    /// Returns the time of the first execution.
    Clock::duration add_block(const std::vector<Json>& actions) {
        const auto entries = network_.entries_for(actions, 64);
        const auto start = Clock::now();
        const auto draft = network_.draft(entries);
        const auto time = Clock::now() - start;
        auto block = testnet::make_block(draft, network_.signer(1));
        store_.append(block);
        network_.add(std::move(block));
        save();
        return time;
    }

    /// Miners do the same before a network becomes idle.
    void make_all_final() {
        while (network_.chain().final()->height() < network_.tip()->last_transaction) add_block({});
    }

    void write_due_base() {
        while (store_.due_base_bytes())
            if (const auto saved = store_.write_base_step()) network_.chain().use_saved(*saved);
        store_.delete_previous_base();
    }

  private:
    void read_records_of(const std::vector<Json>& actions) const {
        for (const auto& action : actions) {
            const ledger::RecordKey key{"courses", *action.find("course")->find("id")->string()};
            static_cast<void>(network_.tip()->state.get(key));
            static_cast<void>(network_.tip()->state.path_to(key));
        }
    }

    void save() {
        const auto final = network_.chain().final();
        if (store_.saved_height() >= final->height()) return;
        network_.chain().use_saved(store_.save(final));
        store_.drop_old_blocks();
        store_.check_next_part();  // also closes deleted files
    }

    store::SystemDisk disk_;
    bench::Network network_;
    chain_store::ChainStore store_;
    std::int64_t records_;
    std::mt19937_64 random_{static_cast<std::uint64_t>(records_)};
};

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        std::fputs("usage: jotchain-bench-state HOME PRESENT WANTED\n", stderr);
        return 2;
    }
    store::create_data_dir(argv[1]);
    GrowingChain chain{argv[1], std::stoll(argv[2])};
    const std::int64_t untimed =
        std::stoll(argv[3]) - std::ssize(kAllPages) * kTimedBlocks * kNewPerTimedBlock;
    while (chain.records() < untimed) {
        chain.add_block(chain.next_actions(std::min(kNewPerBlock, untimed - chain.records()), 0));
        chain.write_due_base();
    }
    for (const auto pages : kAllPages) std::printf("%.2f\n", chain.add_timed_blocks(pages));
    chain.make_all_final();
    chain.write_due_base();
}
