// SPDX-License-Identifier: Apache-2.0
// The networks from which the chains, forks and proofs of the vectors come.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chain/chain.hpp"
#include "chain/draft.hpp"
#include "testnet/testnet.hpp"
#include "vectors.hpp"

namespace vectors {

using testnet::kStart;
inline constexpr std::int64_t kDay = 24 * 60 * 60;  // seconds

/// A chain and its text.  Copies can be extended independently.  Functions that mine throw if the
/// block is not valid.  `block` makes the blocks that a client must refuse; it does not change the
/// chain.
class Network {
  public:
    /// Creates block 0 with difficulty 256.  `witnesses` are the keys of the other first witnesses.
    explicit Network(const ledger::Params& params = {}, std::int64_t start = kStart,
                     const std::vector<base::KeyId>& witnesses = {}, std::int64_t version = 1,
                     bool is_closed = false);

    [[nodiscard]] const chain::ValidBlockPtr& tip() const { return tip_; }
    [[nodiscard]] const chain::ValidBlock& at(std::int64_t height) const {
        return *tip_->ancestor({height});
    }
    [[nodiscard]] base::NetworkId id() const { return tip_->network; }
    [[nodiscard]] std::int64_t height() const { return tip_->height().value; }
    [[nodiscard]] std::int64_t time() const { return tip_->header().iat.seconds; }
    /// The lines of all blocks, as in a file.
    [[nodiscard]] const std::string& text() const { return text_; }
    /// Returns the chain up to this height.
    [[nodiscard]] Network back_to(std::int64_t height) const;

    struct BlockOptions {
        std::string miner = "founder";  // whose key `kid` names
        std::int64_t after = 5;         // seconds after the parent
        std::function<void(chain::Header&)> change = {};
        std::string signed_by = {};  // if it is not signed by the miner
        bool work = true;            // whether it meets the difficulty
        bool follows_up = false;     // whether it is a follow-up block
    };
    /// Returns the lines of a next block.  It also contains invalid entries.  Then its roots are
    /// those of a block without entries.
    [[nodiscard]] std::string block(const std::vector<std::string>& entries,
                                    const BlockOptions& options) const;
    [[nodiscard]] std::string block(const std::vector<std::string>& entries) const {
        return block(entries, BlockOptions{});
    }
    void mine(const std::vector<std::string>& entries = {}, const std::string& miner = "founder",
              std::int64_t after = 5);
    void mine_to(std::int64_t height);
    /// Adds a block that `block` has returned.
    void add(const std::string& lines);
    /// The options for a follow-up block of the founder with the earliest time that version 2
    /// allows.
    [[nodiscard]] BlockOptions follow_up() const;
    void follow(const std::vector<std::string>& entries = {}) { add(block(entries, follow_up())); }
    void follow_to(std::int64_t height);

    /// Returns the next transaction of a wallet, valid for ten minutes from the time of the tip on.
    std::string tx(const std::string& who, std::vector<Json> actions);
    /// The same, but the next transaction has the same `seq`.
    [[nodiscard]] std::string try_tx(const std::string& who, std::vector<Json> actions) const {
        return tx(who, next_fields(who, std::move(actions)));
    }
    [[nodiscard]] std::string tx(const std::string& who, const ledger::TxFields& fields) const;
    /// Returns the fields of the next transaction of a wallet.
    [[nodiscard]] ledger::TxFields next_fields(const std::string& who,
                                               std::vector<Json> actions) const;
    /// Call this after `set_key`: the wallet of `old_key` continues with `new_key`.
    void replace_key(const std::string& old_key, const std::string& new_key) {
        seqs_[new_key] = seqs_[old_key];
    }

    [[nodiscard]] std::string wallet_token(const std::string& who, bool has_aud = true) const;
    /// Returns the action that registers a wallet.
    [[nodiscard]] Json admit(const std::string& who, const std::set<std::string>& roles) const;
    /// Returns a valid vote for the checkpoint at this height.
    [[nodiscard]] std::string vote(const std::string& who, std::int64_t target) const;
    /// The same with any source and target.  If the chain does not contain the target, the vote
    /// names a hash of zeros for its record finality/now.
    [[nodiscard]] std::string vote(const std::string& who, const ledger::Checkpoint& source,
                                   const ledger::Checkpoint& target) const;
    [[nodiscard]] ledger::Checkpoint checkpoint(std::int64_t height) const;
    /// Mines up to the next checkpoint, and then a block with votes of these wallets for it.
    void vote_on(const std::vector<std::string>& voters);

  private:
    chain::ValidBlockPtr tip_;
    std::string text_;
    std::map<std::string, std::int64_t> seqs_;  // last used, by name of key
};

/// Returns a network of protocol version 2 whose last block is block 3, so that the founder can add
/// follow-up blocks.  It has the function `note`, and alice is a second miner.
Network led_by_founder(const ledger::Params& params = {});
/// Returns the default parameters with this `checkpoint_interval`.
ledger::Params with_checkpoints(std::int64_t interval);

/// A cache that all parts of the generator share.
ledger::ValidationCache& cache();

std::string wallet_id(const std::string& who);
/// Returns {"action":NAME,"wallet":ID} with the members of `more`.
Json wallet_action(const char* action, const std::string& who, Json more = Json::object());
Json set_roles(const std::string& who, Json::Array give, Json::Array take = {});
/// Returns the action that replaces the key of the wallet `who` with `new_key`.
Json set_key(const Network& net, const std::string& who, const std::string& new_key);
Json register_function(const Json& payload, const std::string& author = "founder");
Json note(const std::string& text);
/// The payload of the function `note` or `deny`, see chain::TestNetwork.
Json note_payload(std::int64_t version = 1, bool denies = false);
Json set_params(Json changes, std::int64_t after = 64);
/// Returns the action that proposes a change.
Json propose(Json::Array actions);
/// Returns the action `approve_change` or `withdraw_change` for the change that this transaction
/// proposes.
Json on_change(const char* action, const std::string& proposal);
Json evidence(const std::string& vote, const std::string& other);

/// The result of validating a file of blocks.
struct FileResult {
    std::string rule;                   // empty if all blocks are valid
    std::int64_t height = 0;            // of the last block, or of the invalid one
    std::optional<std::int64_t> entry;  // index of the invalid entry
    chain::ValidBlockPtr tip;
    std::string detail;
};
/// Validates a file with an empty cache.  `now` is the time of the clock; without it, no block is
/// too far in the future.
FileResult validate_file(std::string_view text, std::optional<std::int64_t> now = std::nullopt);

/// Validates the chain and adds it.
void add_valid_chain(VectorFiles& out, const std::string& name, const Network& net,
                     std::optional<std::int64_t> now = std::nullopt);
/// Where a chain must be refused.
struct Position {
    std::int64_t height = 0;
    std::optional<std::int64_t> entry = std::nullopt;
    std::optional<std::int64_t> now = std::nullopt;
};
/// Adds a chain whose last block, `block`, must be refused at this position.
void add_refused_block(VectorFiles& out, const std::string& name, Rule rule, const Network& net,
                       const std::string& block, const Position& position);
/// Adds the chain with a next block.  With kValid as `rule`, this block must be valid.  Otherwise
/// it must be refused, because of its last entry if it has any.
void add_next_block(VectorFiles& out, const std::string& name, Rule rule, const Network& net,
                    const Network::BlockOptions& options,
                    const std::vector<std::string>& entries = {});
/// Adds a file with a block 0 that must be refused.
void add_refused_genesis(VectorFiles& out, const std::string& name, Rule rule,
                         const std::function<void(chain::Header&)>& change,
                         const Network::BlockOptions& options = {});
/// Adds a chain whose last block must be refused because of its only entry.
void add_refused_entry(VectorFiles& out, const std::string& name, Rule rule, const Network& net,
                       const std::string& entry);

}  // namespace vectors
