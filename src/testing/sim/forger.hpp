// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/network.hpp"

namespace sim {

/// Creates the messages of simulated strangers.  A malicious miner and a malicious witness sign
/// what the strangers need, except a link token.
class Forger {
  public:
    /// Requires: both nodes are running.
    Forger(const SimNetwork& network, const Participants& participants, Node& miner, Node& witness,
           std::uint64_t seed);

    [[nodiscard]] Random& random() { return random_; }
    base::Hash random_hash() { return base::sha256(std::to_string(random_.next())); }
    /// Returns the chain of the running node whose tip has the most work.
    [[nodiscard]] const chain::Chain& best_chain() const;

    // These encoded messages cause work, but break no rule for which a node disconnects.
    [[nodiscard]] const std::vector<std::string>& useless_entries() const { return entries_; }
    [[nodiscard]] const std::vector<std::string>& useless_votes() const { return votes_; }
    [[nodiscard]] const std::vector<std::string>& questions() const { return questions_; }

    /// Returns the valid link token of another node.
    [[nodiscard]] const wire::Identity& copied_identity() const { return identity_; }
    /// Returns a transaction of a registered wallet with a wrong signature.
    [[nodiscard]] const wire::Entries& forged_entry() const { return forged_; }
    [[nodiscard]] wire::Hello true_hello() const;
    /// Claims a much longer chain, sometimes with a higher justified checkpoint.
    wire::Hello false_hello();
    /// Offers a file that nobody has.
    wire::Hello false_offer();
    /// Answers with the right block tokens and with other entries.
    [[nodiscard]] wire::Blocks false_blocks(const wire::GetBlocks& question) const;
    /// Returns a valid header that announces as many entries as a block may have.
    std::string oversized_header(const chain::ValidBlockPtr& parent);
    /// Returns the header of a short branch on the last final block or on its parent.  Sometimes
    /// the header lacks its proof of work.
    wire::Headers low_work_headers(const chain::ValidBlockPtr& final);
    [[nodiscard]] wire::Blocks low_work_blocks(const wire::GetBlocks& question) const;

  private:
    void create_entries(const Participants& participants);
    void create_votes(jose::Signer& witness);
    void create_questions();
    std::string with_unknown_key(const std::string& token, const std::string& typ);
    chain::Header next_header(const chain::ValidBlockPtr& parent);
    std::string sign(const chain::Header& header, bool has_work = true);

    const SimNetwork& network_;
    Node& miner_;
    Random random_;
    ledger::ValidationCache cache_;
    std::vector<std::string> entries_;
    std::vector<std::string> votes_;
    std::vector<std::string> questions_;
    wire::Identity identity_;
    wire::Entries forged_;
    std::map<base::BlockId, std::string> branches_;  // tokens of empty blocks, by parent
};

}  // namespace sim
