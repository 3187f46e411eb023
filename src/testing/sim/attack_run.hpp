// SPDX-License-Identifier: Apache-2.0
// Simulations in which strangers attack members.
//
// Six members run the real engine, scheduler and slots for about 100 seconds.  Strangers attack the
// public node all the time, and a late member that knows only this node.  A witness votes twice,
// and a miner omits votes or forks checkpoints.  Processors are 25 times slower than `engine::Work`
// estimates.  A seed fails if strangers more than double the 95th percentile of the time to a
// block, or if they break an invariant.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/strangers.hpp"

namespace sim {

inline constexpr std::size_t kAttackWallets = 6;

/// The results of one simulation or of several.  Times are in milliseconds.
struct AttackResult {
    std::vector<std::int64_t> times_to_block;  // one for each transaction
    std::int64_t connect_time = 0;             // of the late member, from its start
    std::int64_t catch_up_time = 0;            // of the late member, from its connection
    std::int64_t stranger_messages = 0;        // that the attacked nodes have handled
    // These are the highest values at one node.
    std::int64_t stranger_microseconds = 0;  // of a real processor
    std::int64_t waiting_bytes = 0;
    std::int64_t download_bytes = 0;
    std::vector<std::string> faults;

    /// Joins the lists, and keeps the higher one of each number.
    void merge(const AttackResult& other);
    /// Returns the 95th percentile of `times_to_block`, or 0 if there are none.
    [[nodiscard]] std::int64_t percentile_95() const;
    bool operator==(const AttackResult&) const = default;
};

const std::vector<Attack>& attacks();
/// Seeds take the attacks in turn.  Seed 1 has the first one.
const Attack& attack_of(std::uint64_t seed);
GenesisOptions attack_genesis_options();

/// Simulates an attack, or the same members without strangers if `attack` is null.  The same
/// arguments always give the same result.  Requires: there are kAttackWallets participants, and
/// `genesis` was created with `attack_genesis_options`.
AttackResult run_attack(const Attack* attack, const Participants& participants,
                        const Genesis& genesis, std::uint64_t seed);

}  // namespace sim
