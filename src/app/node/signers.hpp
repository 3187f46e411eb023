// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "jose/jws.hpp"
#include "node/key_devices.hpp"
#include "node/options.hpp"
#include "store/sector_file.hpp"
#include "store/vote_store.hpp"

namespace node {

/// Signs blocks, votes, notes and link tokens with the keys of the node.  Only the loop thread may
/// use this class.
class Signers {
  public:
    /// Both keys may be null.  See Node for their meaning.
    Signers(const Options& options, std::unique_ptr<jose::Signer> key,
            std::unique_ptr<jose::Signer> previous_key, const logging::Logger& log);

    /// Returns nullopt if the node has no wallet.
    [[nodiscard]] std::optional<base::KeyId> key_id() const;
    /// Returns the key of the wallet, or null.  Any thread may use it, but an HSM can block that
    /// one.
    [[nodiscard]] std::shared_ptr<jose::Signer> shared_key() const { return shared_key_; }
    /// Returns the keys with which the node votes, and reads their last votes from the disk.
    std::vector<engine::Witness> read_witnesses(const store::DataDir& dir,
                                                const base::NetworkId& network);
    /// Returns the content of `restored.json` if the node votes.  Call `read_witnesses` first.
    std::optional<engine::VoteMemory> begin_recovery(const store::DataDir& dir);
    [[nodiscard]] bool has_restore_mark() const { return restore_mark_.has_value(); }
    /// Saves what the recovery of the votes has found.  At its end, deletes `restored.json`.
    void save_recovery(const store::DataDir& dir, const engine::Engine& engine);

    /// The node leaves its chain from the block `left` on, for one with the block `pinned`.  A vote
    /// whose source it leaves would forbid all votes on the new chain.  So if finality needs this
    /// witness, it forgets that vote.
    void forget_left_votes(const engine::Engine& engine, base::Height left, base::Height pinned);

    /// Writes to the disk what the vote is for, then signs it.  If the HSM fails, returns an empty
    /// text, and `take_late_votes` returns the vote later.
    std::string sign_vote(const engine::SignVote& vote);
    std::vector<std::string> take_late_votes() { return devices_.poll(); }
    /// Returns nullopt if the HSM fails.
    std::optional<chain::Block> sign_block(chain::Draft draft, const std::string& nonce);

    /// Makes the next call of `renew_link` sign a token for a new swarm.
    void reset_link() { link_.reset(); }
    /// Returns new tokens if they are due.  `is_reader` says that the node keeps private values.
    std::optional<engine::LinkSigned> renew_link(const base::NetworkId& network,
                                                 const base::Hash& tls_key, bool is_reader);
    /// Returns an empty text if the HSM fails.  Requires: the node has a wallet.
    std::string sign_note(const engine::SignNote& note);
    /// Returns the pass for a tunnel, or an empty text without a wallet or if the HSM fails.
    std::string sign_pass(const base::NetworkId& network, const std::string& origin);
    /// Returns a wallet token, or an empty text if the options have no function for it.
    [[nodiscard]] std::string sign_join_request(const base::NetworkId& network) const;

    void describe(api::NodeInfo& info) const;

  private:
    struct VotingKey {
        jose::Signer& signer;
        store::VoteStore votes;
        store::SectorFile file;  // of `votes`
        const char* file_name;

        void save(const engine::VoteMemory& last_vote) { file.write(votes.text(last_vote)); }
    };

    [[nodiscard]] std::optional<engine::VoteMemory> read_last_vote(
        const store::VoteStore& store) const;

    const Options& options_;
    const logging::Logger& log_;
    KeyDevices devices_;  // the signers throw SigningError while their HSM fails
    std::shared_ptr<jose::Signer> shared_key_;
    std::shared_ptr<jose::Signer> key_;
    std::shared_ptr<jose::Signer> previous_key_;
    std::map<base::KeyId, VotingKey> voting_keys_;
    std::optional<engine::VoteMemory> restore_mark_;  // as it is on the disk
    std::optional<engine::LinkSigner> link_;
};

}  // namespace node
