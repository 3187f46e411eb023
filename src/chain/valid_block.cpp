// SPDX-License-Identifier: Apache-2.0
// Validation of one block on its parent.
//
// Every recent block is kept together with the state after it.  States are immutable and share
// everything that did not change, so a block needs little memory.  A refused block leaves nothing
// to undo, and a reorganisation only chooses another tip.
#include "chain/valid_block.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "base/work.hpp"
#include "chain/difficulty.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"

namespace chain {

using base::Fault;
using base::Refusal;

namespace {

/// Rules 3.05 to 3.08 and 3.22.
base::RuleResult<void> validate_work(const HeaderParent& parent, const BlockToken& block,
                                     const ledger::Params& params, bool params_known) {
    const Header& header = block.header;
    if (header.prev != parent.id) return Fault::unknown_parent;
    if (header.height != parent.height.next()) return Fault::wrong_height;
    if (params_known && header.difficulty != next_difficulty(parent, params))
        return Fault::wrong_difficulty;
    if (header.work != parent.work + static_cast<std::uint64_t>(header.difficulty))
        return Fault::wrong_work;
    if (!base::meets_difficulty(block.work_hash, header.difficulty)) return Fault::no_work;
    return {};
}

/// Rules 3.12 and 3.13.
base::RuleResult<void> validate_time(const HeaderParent& parent, const Header& header,
                                     const ledger::Params& params, base::Time now) {
    if (header.iat <= parent.iat) return Fault::time_not_after_parent;
    if (header.iat.seconds > now.seconds + params.future_seconds_max) return Fault::time_in_future;
    return {};
}

/// Returns the wallet that signed the block.
base::RuleResult<base::WalletId> validate_signature(const ValidBlock& parent,
                                                    const BlockToken& block,
                                                    ledger::ValidationCache& cache) {
    const auto miner = may_mine_next(parent, block.jws.kid, block.header.iat, cache);
    if (!miner) return miner.error();
    if (!cache.verifier.verify(block.jws, (*miner)->key)) return Fault::block_signature;
    return (*miner)->id;
}

base::RuleResult<void> validate_size(const Block& block, const ledger::Params& params) {
    std::size_t bytes = block.token.jws.token.size() + 1;
    for (const auto& entry : block.entries) bytes += entry.size() + 1;
    if (static_cast<std::int64_t>(bytes) > params.block_bytes_max ||
        block.token.header.entries_count > params.block_entries_max)
        return Fault::block_too_large;
    return {};
}

base::RuleResult<void> validate_entries(const Block& block) {
    const Header& header = block.token.header;
    if (header.entries_count != static_cast<std::int64_t>(block.entries.size()) ||
        header.entries_root != merkle_root(block.entries))
        return Fault::wrong_entries_root;
    return {};
}

base::RuleResult<void> validate_roots(const Header& header, const ExecutionResult& executed,
                                      const MerkleList& history) {
    std::vector<std::string> receipts;
    receipts.reserve(executed.receipts.size());
    for (const auto& receipt : executed.receipts) receipts.push_back(ledger::receipt_line(receipt));
    if (header.receipts_root != merkle_root(receipts)) return Fault::wrong_receipts_root;
    if (header.state_root != executed.state.state_root()) return Fault::wrong_state_root;
    if (header.ledger_root != executed.state.ledger_root()) return Fault::wrong_ledger_root;
    if (header.history_root != history.root()) return Fault::wrong_history_root;
    return {};
}

base::RuleResult<void> validate_segment(const ValidBlock& parent, const Header& header) {
    if (!parent.segments.is_known) return {};
    const auto due = due_segment(parent);
    if (header.segment == (due ? std::optional{due->id} : std::nullopt)) return {};
    return Refusal{Fault::wrong_segment,
                   (due ? segment_name(due->number) : "no segment") + " is due"};
}

/// Builds the valid block after all checks have passed.
ValidBlockPtr make_valid_block(const ValidBlockPtr& parent, Block block, ExecutionResult executed,
                               const base::WalletId& miner) {
    const auto time = block.token.header.iat;
    auto summary = summary_of_state(block.token, executed.state);
    summary.network = parent->network;
    summary.gap = time.seconds - parent->header().iat.seconds;
    summary.last_transaction = std::ranges::any_of(executed.receipts, ledger::is_transaction)
                                   ? summary.height()
                                   : parent->last_transaction;
    summary.miner_wallet = miner;
    summary.history = parent->history;
    summary.history.append(base::view(block.token.id.hash));
    summary.segments = segment_position(block, parent.get(), parent->params());
    auto body = std::make_shared<BlockBody>(BlockBody{
        std::move(block), std::move(executed.receipts), executed.state.protocol_changes()});
    for (const auto& [key, text] : body->protocol_changes)
        if (key.collection == "changes" && !text)
            body->closed_changes.emplace_back(parent->state.get(key).value());
    auto valid = std::make_shared<ValidBlock>(ExecutedBlock{std::move(summary), std::move(body)},
                                              parent, std::move(executed.state));
    valid->entries = parent->entries;
    valid->entries.add(*valid);
    valid->digests = parent->digests;
    valid->digests.add_block(valid->height(), time, valid->receipts, valid->state);
    return valid;
}

base::RuleResult<ExecutionResult> execute_and_compare(const ValidBlockPtr& parent,
                                                      const Block& block,
                                                      ledger::ValidationCache& cache) {
    const Header& header = block.token.header;
    auto executed = execute(parent, header.iat, block.entries, OnFault::stop, cache);
    if (!executed) return executed;
    if (const auto valid = validate_roots(header, *executed, parent->history); !valid)
        return valid.error();
    return executed;
}

}  // namespace

BlockSummary summary_of_state(const BlockToken& token, const ledger::State& state) {
    BlockSummary summary;
    summary.token = token;
    summary.rules = ledger::rules_at(state, summary.height().next());
    summary.finality = ledger::read_finality(state);
    summary.finality_proof = prove_record(state, ledger::kFinalityKey);
    summary.voting_keys.emplace();
    if (summary.height().value % summary.params().checkpoint_interval == 0)
        summary.voting_keys = ledger::keys_that_may_vote(state);
    return summary;
}

HeaderParent header_parent(const HeaderParent& before, const BlockToken& token) {
    const auto& header = token.header;
    return {token.id,
            header.height,
            header.iat,
            header.difficulty,
            header.iat.seconds - before.iat.seconds,
            header.work};
}

HeaderParent header_parent(const BlockSummary& block) {
    const auto& header = block.header();
    return {block.id(), block.height(), header.iat, header.difficulty, block.gap, header.work};
}

std::int64_t next_difficulty(const HeaderParent& parent, const ledger::Params& params) {
    return next_difficulty(parent.height.next(), parent.difficulty, parent.gap, params);
}

base::RuleResult<void> validate_header(const HeaderParent& parent, const BlockToken& block,
                                       const ledger::Params& params, base::Time now,
                                       bool params_known) {
    const auto entries_max = params_known ? params.block_entries_max : ledger::kBlockEntriesCeiling;
    if (block.header.entries_count > entries_max) return Fault::block_too_large;
    if (const auto valid = validate_work(parent, block, params, params_known); !valid) return valid;
    return validate_time(parent, block.header, params, now);
}

base::RuleResult<std::shared_ptr<const ledger::Wallet>> may_mine_next(
    const ValidBlock& parent, const base::KeyId& key, base::Time iat,
    ledger::ValidationCache& cache) {
    const auto gap = iat.seconds - parent.header().iat.seconds;
    auto miner = cache.wallets.find_by_key(parent.state, key);
    const bool may_mine =
        miner != nullptr && !miner->revoked &&
        (miner->has_role("miner") || (gap > kMinersLostSeconds && miner->has_role("witness")));
    if (!may_mine) return Fault::not_a_miner;
    if (gap > kSpacingSeconds) return miner;
    // With fewer miners than the parameter expects, nobody could mine.
    const auto miners = std::ssize(ledger::wallets_with_role(parent.state, "miner"));
    const auto spacing = std::min<std::int64_t>(parent.params().miner_spacing, (miners + 1) / 2);
    const auto next = parent.height().next().value;
    for (auto height = next - 1; height > std::max(next - spacing, kCreationEnd.value); --height)
        if (parent.summary_at({height}).miner_wallet == miner->id) return Fault::miner_spacing;
    return miner;
}

base::RuleResult<void> validate_signed_header(const ValidBlock& parent, const BlockToken& block,
                                              base::Time now, ledger::ValidationCache& cache) {
    if (const auto valid = validate_header(header_parent(parent), block, parent.params(), now);
        !valid)
        return valid;
    if (const auto miner = validate_signature(parent, block, cache); !miner) return miner.error();
    return {};
}

bool may_pass_later(Fault fault) { return base::rule(fault).retry == base::Retry::block; }

bool is_proven_by_id(Fault fault) {
    // `validate_block` checks these two before it knows that the entries match the root.
    return !may_pass_later(fault) && fault != Fault::block_too_large &&
           fault != Fault::wrong_entries_root;
}

namespace {

/// Applies one entry of a block, which is a transaction or a vote.
base::RuleResult<ledger::Receipt> apply_entry(const std::string& entry,
                                              const ledger::TxContext& context,
                                              const ValidBlock& parent, ledger::Overlay& changes,
                                              ledger::ValidationCache& cache) {
    const auto jws = jose::parse_jws(entry);
    if (jws && jws->typ == jose::Typ::vote) {
        const auto vote = ledger::parse_vote(entry);
        if (!vote) return vote.error();
        return apply_vote(*vote, parent, changes, cache);
    }
    const auto tx = ledger::verify_tx(entry, parent.state, cache);
    if (!tx) return tx.error();
    return ledger::apply_tx(*tx, context, changes, cache);
}

/// Checks whether more entries fit into the block that a miner makes.
class BlockSpace {
  public:
    explicit BlockSpace(const ledger::Params& params) : params_{params} {}
    /// Counts another entry.  Returns false if it does not fit after those that were applied.
    bool add(const std::string& entry, const ExecutionResult& applied) {
        bytes_ += static_cast<std::int64_t>(entry.size()) + 1;
        return bytes_ <= params_.block_bytes_max &&
               static_cast<std::int64_t>(applied.entries.size()) < params_.block_entries_max &&
               applied.gas + params_.tx_gas_max <= params_.block_gas_max;
    }

  private:
    const ledger::Params& params_;
    std::int64_t bytes_ = static_cast<std::int64_t>(ledger::kHeaderBytesMax);
};

}  // namespace

base::RuleResult<ExecutionResult> execute(const ValidBlockPtr& parent, base::Time time,
                                          const std::vector<std::string>& entries, OnFault on_fault,
                                          ledger::ValidationCache& cache) {
    const auto& params = parent->params();
    const ledger::TxContext context{
        parent->network, parent->height().next(), time,
        params,          parent->state,           next_difficulty(header_parent(*parent), params)};
    ledger::Overlay changes{&parent->state};
    ledger::activate_planned_rules(changes, context.height);
    ExecutionResult result;
    BlockSpace space{params};
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const auto in_entry = [&](const Refusal& why) {
            const std::string entry = "entry " + std::to_string(i);
            return Refusal{why.fault, why.detail.empty() ? entry : why.detail + " (" + entry + ")"};
        };
        if (on_fault == OnFault::skip && !space.add(entries[i], result)) break;
        auto receipt = apply_entry(entries[i], context, *parent, changes, cache);
        if (!receipt && on_fault == OnFault::skip) continue;
        if (!receipt) return in_entry(receipt.error());
        result.gas += receipt->gas;
        if (result.gas > params.block_gas_max) return in_entry(Fault::block_gas);
        result.entries.push_back(entries[i]);
        result.receipts.push_back(std::move(*receipt));
    }
    ledger::update_witnesses(changes, context.height, params);
    result.state = parent->state.with(changes.diff());
    return result;
}

base::RuleResult<ValidBlockPtr> validate_block(const ValidBlockPtr& parent, Block block,
                                               base::Time now, ledger::ValidationCache& cache) {
    const Header& header = block.token.header;
    const auto& params = parent->params();
    const auto in_block = [&](const Refusal& why) {
        return Refusal{why.fault, "block " + std::to_string(header.height.value) +
                                      (why.detail.empty() ? "" : ": " + why.detail)};
    };
    if (parent->rules.version != ledger::kProtocolVersion)
        return in_block(
            {Fault::unknown_protocol, "protocol version " + std::to_string(parent->rules.version)});
    const auto header_before = header_parent(*parent);
    if (const auto valid = validate_size(block, params); !valid) return in_block(valid.error());
    if (const auto valid = validate_work(header_before, block.token, params, true); !valid)
        return in_block(valid.error());
    const auto miner = validate_signature(*parent, block.token, cache);
    if (!miner) return in_block(miner.error());
    if (const auto valid = validate_time(header_before, header, params, now); !valid)
        return in_block(valid.error());
    if (const auto valid = validate_entries(block); !valid) return in_block(valid.error());
    auto executed = execute_and_compare(parent, block, cache);
    // A file may have been damaged since its last check.  Then the second attempt throws.
    if (!executed && parent->state.check_files_again())
        executed = execute_and_compare(parent, block, cache);
    if (!executed) return in_block(executed.error());
    if (const auto valid = validate_segment(*parent, header); !valid)
        return in_block(valid.error());
    return make_valid_block(parent, std::move(block), std::move(*executed), *miner);
}

}  // namespace chain
