// SPDX-License-Identifier: Apache-2.0
// Attackers who abuse the lead in protocol version 2.  See attackers.hpp.  In version 1, they are
// miners who do the same with their full blocks.
#pragma once
#include <cstdint>

#include "sim/network.hpp"

namespace sim {

/// A leader that sends one checkpoint to the even nodes, and another one to the odd nodes.
class EquivocatingLeader {
  public:
    EquivocatingLeader(SimNetwork& network, Node& node);
    [[nodiscard]] std::int64_t pairs() const { return pairs_; }

  private:
    ledger::ValidationCache cache_;
    std::int64_t pairs_ = 0;
};

/// A leader that leaves out all transactions, but includes the votes.
class CensoringLeader {
  public:
    explicit CensoringLeader(Node& node);
    /// From now on, it also adds blocks as fast as the rules allow, so that a competitor's block
    /// comes too late.
    void race(SimNetwork& network);

  private:
    Node& node_;
    ledger::ValidationCache cache_;
};

}  // namespace sim
