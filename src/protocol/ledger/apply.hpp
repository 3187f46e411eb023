// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "contract/contract.hpp"
#include "jose/jws.hpp"
#include "ledger/params.hpp"
#include "ledger/private_values/digests.hpp"
#include "ledger/state.hpp"
#include "ledger/trails/authorship.hpp"
#include "ledger/trails/head.hpp"
#include "ledger/tx.hpp"

namespace ledger {

class BlockTrails;
class TxVerifiers;

/// A decoded function, and the texts of the records from which it was read.  If a state has the
/// same texts, it has the same function.
struct CachedFunction {
    std::string current;  // functions/NAME
    std::string record;   // functions/NAME@VERSION
    std::string owners;   // of its collections
    std::shared_ptr<const contract::Function> function;
};

/// Saves repeated verification of signatures and decoding of records.  It never changes a result: a
/// signature that is valid for the key that `kid` names stays valid.
struct ValidationCache {
    jose::Verifier verifier;
    VerifiedTxCache transactions;
    std::set<base::EntryId> votes;                                 // with a valid signature
    std::map<std::string, CachedFunction, std::less<>> functions;  // by name
    RecentLookups<std::string, contract::Function> recent_functions;
    WalletCache wallets;
    TxVerifiers* verifiers = nullptr;  // if it is null, the caller's thread verifies everything
    /// The heads of the seeds, by the ids of the last blocks without trails.
    std::map<base::BlockId, TrailHeads> seeds;
    std::function<void()> beat;  // if it is set, work that can take many seconds calls it often
    std::int64_t calls = 0;      // counts the executions of contracts
};
/// Calls State::check_files_again, and makes the cache read wallets and functions again.
bool check_files_again(const State& state, ValidationCache& cache);
/// Limits the number of votes in the cache.
inline constexpr std::size_t kCacheMax = 20'000;

/// The transaction and the block that contains it, as far as an action depends on them.
struct TxContext {
    base::NetworkId network;
    base::Height height;
    base::Time time;  // the block's iat
    const Params& params;
    /// The state before the block.  Keys, roles and functions are read from it; everything else is
    /// read from the state that includes the entries before this one.
    const State& before;
    std::int64_t difficulty = 1;    // of the block
    BlockTrails* trails = nullptr;  // null outside a block, and before protocol version 3

    // The transaction.  apply_tx() sets these members.
    base::EntryId transaction = {};
    base::WalletId sender = {};
    bool is_only_action = false;
    /// The actions of a proposal are only tested.  Nobody has paid for reading parts then.
    bool is_test = false;
    Authorship* authorship = nullptr;  // an action that applies a change fills it
};

/// The result of executing an entry.
struct Receipt {
    base::EntryId id;
    contract::Status status = contract::Status::applied;
    std::int64_t gas = 0;
    int action = 0;       // if it failed: index of the action
    std::int64_t pc = 0;  // if it failed: address of the instruction at which the program stopped
    std::string message;  // if the contract refused it
    std::string trap;     // if it trapped: an explanation, which is not part of the receipt's line
    std::vector<contract::Event> events;

    // These are not part of the receipt's line.
    std::vector<DigestChange> digests = {};
    RecordDiff changes = {};  // that the actions have made
    base::WalletId sender = {};
    std::string first_action = {};
    int actions = 0;  // how many the transaction has
    /// See contract::CallResult.  Receipts on the disk do not keep this member.
    bool has_read_block = false;
    Authorship authorship = {};

    /// Part of the line: the trails whose last entry in the block is from this transaction.
    TrailHeads trails = {};
};

/// Returns false for the receipt of a vote.  Only votes use no gas.
inline bool is_transaction(const Receipt& receipt) { return receipt.gas > 0; }

/// The receipt as canonical JSON, a leaf of `receipts_root`.
std::string receipt_line(const Receipt& receipt);
base::Json to_json(const Receipt& receipt);

/// Parses the transaction and verifies its signature with the wallet's key in `before`.
base::RuleResult<VerifiedTx> verify_tx(std::string_view token, const State& before,
                                       ValidationCache& cache);
/// Does the same for a caller that has the id.  Requires: `id` is the SHA-256 hash of the token.
base::RuleResult<VerifiedTx> verify_tx(std::string_view token, const base::EntryId& id,
                                       const State& before, ValidationCache& cache);

/// Applies the transaction to `changes`.  If it breaks a rule, it changes nothing and returns the
/// rule.  If a contract refuses it, this is a result like any other: the transaction uses up its
/// `seq`, and the receipt contains the reason.
base::RuleResult<Receipt> apply_tx(const VerifiedTx& tx, const TxContext& block, Overlay& changes,
                                   ValidationCache& cache);

}  // namespace ledger
