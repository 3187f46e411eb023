// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "jose/jws.hpp"

namespace sim {

struct SimOptions {
    std::uint64_t seed = 1;
    std::int64_t hours = 2;
    int partitions = 2;  // how often the network splits
    bool heals = true;   // false: the last split does not end, which is then a fault in the result
    std::int64_t version = 1;  // of the protocol
    /// This many nodes accept no connections, and one of them starts without its votes.  The
    /// network must then also come to rest.
    std::int64_t closed_ports = 0;
};

/// The wallets of a simulation and what they do.  The first wallet creates the network.
struct Participants {
    std::vector<std::unique_ptr<jose::Signer>> keys;
    std::vector<std::string> functions;  // to register: payloads of `function+jwt`, without `iat`
    /// Returns the actions of a node's transaction.  `number` counts its transactions from 1.
    std::vector<base::Json> (*actions)(int node, std::int64_t number) = nullptr;
};

/// The simulation was successful if `faults` is empty.
struct SimResult {
    std::int64_t height = 0;
    std::int64_t final = 0;            // height of the last final block
    std::int64_t blocks = 0;           // all blocks that were mined, also on other branches
    std::int64_t reorganisations = 0;  // at all nodes
    std::int64_t deepest = 0;          // most blocks that a node replaced at once
    std::int64_t submitted = 0;
    std::int64_t refused = 0;  // by the node at which they were submitted
    std::int64_t applied = 0;  // in the chain at the end
    std::int64_t expired = 0;  // accepted, but not in the chain at the end
    std::int64_t messages = 0;
    std::int64_t lost = 0;
    std::int64_t duplicated = 0;
    std::int64_t connections_broken = 0;
    std::int64_t crashes = 0;         // between two effects
    std::int64_t write_crashes = 0;   // between two writes
    std::int64_t switch_crashes = 0;  // those of them during a switch to a new base
    std::int64_t saves = 0;
    std::int64_t switches = 0;
    std::int64_t pauses = 0;
    std::int64_t clock_jumps = 0;
    std::int64_t replayed = 0;  // transactions of the chain that were submitted again
    std::string head;           // hex
    std::string state_root;
    std::string ledger_root;
    std::string chain;  // all blocks as text, block 0 first
    std::vector<std::string> faults;
};

/// Runs a network with random failures.  Messages are delayed, lost, reordered and duplicated.
/// Connections break, the network splits, and clocks drift and jump.  Nodes lose power between any
/// two effects or writes, and restart with what was on their disk.  They also pause.
///
/// InvariantChecker checks every step.  At the end, all nodes must have the same tip, and nothing
/// may be pending.  The same options and participants always give the same result.
SimResult simulate(const SimOptions& options, const Participants& participants);

/// One line about a simulation.
std::string result_text(const SimOptions& options, const SimResult& result);

}  // namespace sim
