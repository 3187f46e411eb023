// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "sim/genesis.hpp"
#include "sim/simulation.hpp"

namespace sim {

class ScenarioRun;

/// A failure or an attack that finality must survive.  It takes some minutes of virtual time, and
/// every seed gives another course.
struct Scenario {
    std::string name;
    std::string description;
    std::vector<std::size_t> wallets;  // of each node, as an index into Participants::keys
    GenesisOptions genesis;
    void (*script)(ScenarioRun& run);
    bool keeps_version = false;  // it needs the protocol version of `genesis` at its start
    std::size_t spare_keys = 0;  // further participants, whose keys replace those of the nodes
};
const std::vector<Scenario>& scenarios();

/// What one run of a scenario measured.  Times are in milliseconds.  The run was successful if
/// `faults` is empty.
struct Measurements {
    std::vector<std::int64_t> to_block;    // of each transaction
    std::vector<std::int64_t> to_final;    // of each transaction
    std::vector<std::int64_t> to_recover;  // of each failure
    std::vector<std::int64_t> to_exclude;  // of each witness that lost its role
    std::int64_t attacks = 0;              // blocks or branches that attackers published
    std::int64_t deepest = 0;              // most blocks that an honest node replaced at once
    std::int64_t mined = 0;                // blocks, by all nodes
    std::int64_t lost = 0;                 // of these, not in the final chain
    std::int64_t height = 0;
    std::int64_t final = 0;
    std::string head;
    std::vector<std::string> faults;
};

/// Requires: `genesis` was created with these participants and `scenario.genesis`.
Measurements run_scenario(const Scenario& scenario, const Participants& participants,
                          const Genesis& genesis, std::uint64_t seed);

/// One line about one run.
std::string run_text(const Scenario& scenario, std::uint64_t seed, const Measurements& run);
/// One line about all runs of a scenario.
std::string summary_text(const Scenario& scenario, const std::vector<Measurements>& runs);
/// The 95th percentiles that users of a network without failures see.
std::string timing_text(const std::vector<Measurements>& runs);
/// The same as a row of a Markdown table.
std::string table_header();
std::string table_row(const Scenario& scenario, const std::vector<Measurements>& runs);

}  // namespace sim
