// SPDX-License-Identifier: Apache-2.0
// Execution of the entries of a block, for its validation and for a miner's draft.
#include "chain/prepared_entries.hpp"
#include "chain/valid_block.hpp"
#include "ledger/limits.hpp"
#include "ledger/trails/block_trails.hpp"
#include "ledger/usage.hpp"

namespace chain {

using base::Fault;
using base::Refusal;

namespace {

/// Applies one entry of a block, which is a transaction or a vote.
base::RuleResult<ledger::Receipt> apply_entry(const std::string& entry, const base::EntryId& id,
                                              const ledger::TxContext& context,
                                              const ValidBlock& parent, ledger::Overlay& changes,
                                              ledger::ValidationCache& cache) {
    if (const auto* tx = cache.transactions.find(id))
        return ledger::apply_tx(ledger::VerifiedTx{*tx}, context, changes, cache);
    if (ledger::is_vote_token(entry) && jose::parse_jws(entry)) {
        const auto vote = ledger::parse_vote(entry);
        if (!vote) return vote.error();
        return apply_vote(*vote, parent, changes, cache);
    }
    const auto tx = ledger::verify_tx(entry, id, parent.state, cache);
    if (!tx) return tx.error();
    return ledger::apply_tx(*tx, context, changes, cache);
}

base::Hash receipts_root_of(const std::vector<ledger::Receipt>& receipts) {
    MerkleList list;
    for (const auto& receipt : receipts) list.append(ledger::receipt_line(receipt));
    return list.root();
}

/// Checks whether more entries fit into the block that a miner makes.
class BlockSpace {
  public:
    explicit BlockSpace(const ledger::Params& params) : params_{params} {}
    /// Counts another entry.  Returns false if it does not fit after those that were applied.
    bool add(const std::string& entry, const ExecutionResult& applied) {
        bytes_ += static_cast<std::int64_t>(entry.size()) + 1;
        return bytes_ <= params_.block_bytes_max &&
               static_cast<std::int64_t>(applied.receipts.size()) < params_.block_entries_max &&
               applied.gas + params_.tx_gas_max <= params_.block_gas_max;
    }

  private:
    const ledger::Params& params_;
    std::int64_t bytes_ = static_cast<std::int64_t>(ledger::kHeaderBytesMax);
};

}  // namespace

base::RuleResult<ExecutionResult> execute(const ValidBlockPtr& parent, base::Time time,
                                          const std::vector<std::string>& entries, OnFault on_fault,
                                          ledger::ValidationCache& cache,
                                          PreparedEntries* prepared) {
    const auto& params = parent->params();
    ledger::TxContext context{
        parent->network, parent->height().next(), time,
        params,          parent->state,           next_difficulty(header_parent(*parent), params)};
    ledger::Overlay changes{&parent->state};
    ledger::activate_planned_rules(changes, context.height, time);
    ledger::BlockTrails trails{parent->state, context.height, time};
    if (ledger::has_trails(parent->rules.version)) {
        trails.begin(parent->id(), parent->header().iat, parent->token.jws.signature, changes,
                     cache);
        context.trails = &trails;
    }
    ExecutionResult result;
    if (on_fault == OnFault::stop) result.receipts.reserve(entries.size());
    BlockSpace space{params};
    const auto usage_before = ledger::read_usage(changes, time);
    auto usage = usage_before;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const auto in_entry = [&](const Refusal& why) {
            const std::string entry = "entry " + std::to_string(i);
            return Refusal{why.fault, why.detail.empty() ? entry : why.detail + " (" + entry + ")"};
        };
        if (on_fault == OnFault::skip &&
            (!space.add(entries[i], result) ||
             (!usage.has_room(params) && !ledger::is_vote_token(entries[i]))))
            break;
        const auto id = prepared ? prepared->id(i) : base::EntryId{base::sha256(entries[i])};
        const auto tx = prepared ? prepared->take(i, parent->state, cache) : std::nullopt;
        auto receipt = tx ? ledger::apply_tx(*tx, context, changes, cache)
                          : apply_entry(entries[i], id, context, *parent, changes, cache);
        if (!receipt && on_fault == OnFault::skip) continue;
        if (!receipt) return in_entry(receipt.error());
        result.gas += receipt->gas;
        if (result.gas > params.block_gas_max) return in_entry(Fault::block_gas);
        if (has_follow_ups(parent->rules) && ledger::is_transaction(*receipt)) {
            usage.add_transaction(entries[i].size(), receipt->gas);
            if (usage.exceeds(params)) return in_entry(Fault::second_limit);
        }
        result.applied.push_back(i);
        result.receipts.push_back(std::move(*receipt));
    }
    if (usage != usage_before) ledger::write_usage(changes, usage);
    trails.finish(changes, result.receipts);
    ledger::update_witnesses(changes, context.height, params);
    result.receipts_root = receipts_root_of(result.receipts);
    result.state = parent->state.with(changes.diff());
    return result;
}

}  // namespace chain
