// SPDX-License-Identifier: Apache-2.0
// Attackers.  Each controls a node with a real engine and replaces what the node does when it finds
// a nonce (`Node::on_nonce`).  Their blocks have valid signatures and proof of work.  The node must
// outlive its attacker.
#pragma once
#include <string>
#include <vector>

#include "sim/node.hpp"

namespace sim {

/// Returns a block of the node's memory.  Requires: it is there.
chain::ValidBlockPtr find_block(const Node& node, const base::BlockId& id);

/// Makes a block of the same kind as the draft, and on the same parent, with those of the entries
/// that are valid there.  Its time is the earliest possible plus `delay` seconds.
chain::Block vary_draft(const chain::Draft& draft, const std::vector<std::string>& entries,
                        Node& node, ledger::ValidationCache& cache, std::int64_t delay = 0);

/// A miner that puts no votes into its blocks.
class VoteCensor {
  public:
    explicit VoteCensor(Node& node);

  private:
    Node& node_;
    ledger::ValidationCache cache_;
};

/// A miner that mines a competing block for each checkpoint that has a vote.  It gives up when the
/// chain is two blocks longer.
class CheckpointForker {
  public:
    explicit CheckpointForker(Node& node);
    [[nodiscard]] std::int64_t forks() const { return forks_; }

  private:
    /// The checkpoint to compete with, or null.
    [[nodiscard]] const chain::ValidBlock* target() const;

    Node& node_;
    ledger::ValidationCache cache_;
    base::Height last_target_;
    std::int64_t forks_ = 0;
};

/// An admin who tries to stop the network and to act for others.  The network has other admins, so
/// no node may accept any of it.
class MaliciousAdmin {
  public:
    explicit MaliciousAdmin(Node& node) : node_{node} {}
    /// Submits each attack on the wallet `victim` to an honest node.  Returns the names of the
    /// actions that the node accepted.
    std::vector<std::string> attack(Node& honest, const base::WalletId& victim);
    [[nodiscard]] std::int64_t attacks() const { return attacks_; }

  private:
    Node& node_;
    std::int64_t attacks_ = 0;
};

/// A witness that mines two blocks for each checkpoint, announces both and votes for both.
class DoubleVoter {
  public:
    explicit DoubleVoter(Node& node);
    [[nodiscard]] std::int64_t pairs() const { return pairs_; }

  private:
    void publish(chain::Block block);

    Node& node_;
    ledger::ValidationCache cache_;
    std::int64_t pairs_ = 0;
};

/// A miner that mines a secret branch and publishes it to replace as many blocks as it can.
///
/// The branch starts at the highest justified checkpoint, because nodes do not follow a branch that
/// starts below.  The miner publishes it when it has more work than the chain and the chain has
/// reached the next checkpoint.
class SecretMiner {
  public:
    /// When to publish: one block before the checkpoint, at the checkpoint, or at the first vote
    /// for it.
    enum class Moment { before_checkpoint, at_checkpoint, at_first_vote };
    SecretMiner(Node& node, Moment moment);
    /// The number of branches that it has published.
    [[nodiscard]] std::int64_t branches() const { return branches_; }
    /// Publishes the branch if the moment has come.  Call this after each step of the node.
    void publish_if_ready();

  private:
    void extend_branch(const chain::Draft& draft);
    [[nodiscard]] bool has_failed() const;
    [[nodiscard]] bool moment_has_come() const;

    Node& node_;
    Moment moment_;
    ledger::ValidationCache cache_;
    chain::ValidBlockPtr base_;  // the checkpoint at which the branch starts
    std::vector<chain::ValidBlockPtr> branch_;
    std::int64_t branches_ = 0;
};

}  // namespace sim
