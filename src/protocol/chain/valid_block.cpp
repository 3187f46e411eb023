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
#include "chain/prepared_entries.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol_version.hpp"

namespace chain {

using base::Fault;
using base::Refusal;

namespace {

/// Rules 3.05 to 3.08 and 3.22.
base::RuleResult<void> validate_work(const HeaderParent& parent, const BlockToken& block,
                                     const ledger::Rules& rules, bool rules_known) {
    const Header& header = block.header;
    if (header.prev != parent.id) return Fault::unknown_parent;
    if (header.height != parent.height.next()) return Fault::wrong_height;
    if (rules_known && header.difficulty != next_difficulty(parent, rules.params))
        return Fault::wrong_difficulty;
    const bool follows_up =
        (!rules_known || has_follow_ups(rules)) && is_follow_up(parent.work, header);
    if (!follows_up && header.work != parent.work + static_cast<std::uint64_t>(header.difficulty))
        return Fault::wrong_work;
    if (!base::meets_difficulty(block.work_hash, attempts_needed(header, follows_up)))
        return Fault::no_work;
    return {};
}

/// Rules 3.12 and 3.13.
base::RuleResult<void> validate_time(const HeaderParent& parent, const Header& header,
                                     const ledger::Rules& rules, bool rules_known, base::Time now) {
    if (header.iat <
        earliest_time(header.height, parent.iat, !rules_known || has_follow_ups(rules)))
        return Fault::time_not_after_parent;
    if (header.iat.seconds > now.seconds + rules.params.future_seconds_max)
        return Fault::time_in_future;
    return {};
}

/// Rule 3.23.  `is_allowed` says whether the leader may extend the parent.
base::RuleResult<void> validate_follow_up(const HeaderParent& parent, const BlockToken& block,
                                          bool is_allowed) {
    if (is_follow_up(parent.work, block.header) && (!is_allowed || block.jws.kid != parent.miner))
        return Fault::follow_up_not_allowed;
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

base::RuleResult<void> validate_entries(const Block& block, const HashedEntries& hashed) {
    const Header& header = block.token.header;
    if (header.entries_count != static_cast<std::int64_t>(block.entries.size()) ||
        (!hashed.match_root && header.entries_root != merkle_root(block.entries)))
        return Fault::wrong_entries_root;
    return {};
}

base::RuleResult<void> validate_roots(const Header& header, const ExecutionResult& executed,
                                      const MerkleList& history) {
    if (header.receipts_root != executed.receipts_root) return Fault::wrong_receipts_root;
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
    summary.gap = gap_of(parent->work(), parent->header().iat, block.token.header);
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
                                                      const Block& block, PreparedEntries& prepared,
                                                      ledger::ValidationCache& cache) {
    const Header& header = block.token.header;
    auto executed = execute(parent, header.iat, block.entries, OnFault::stop, cache, &prepared);
    if (!executed) return executed;
    if (const auto valid = validate_roots(header, *executed, parent->history); !valid)
        return valid.error();
    return executed;
}

/// Returns the result of the entries if it has the roots that the header states.  Requires: all
/// cheaper checks have passed, so that only a miner can make the verifiers work.
base::RuleResult<ExecutionResult> validate_execution(const ValidBlockPtr& parent,
                                                     const Block& block, const EarlierWork& earlier,
                                                     ledger::ValidationCache& cache) {
    if (earlier.draft && validate_roots(block.token.header, *earlier.draft, parent->history)) {
        auto executed = *earlier.draft;
        // The parent may have been replaced by its saved copy since the draft was made.
        executed.state = executed.state.moved_onto(parent->state);
        return executed;
    }
    std::optional<PreparedEntries> own;
    auto& prepared = earlier.entries ? *earlier.entries
                                     : own.emplace(block.entries, parent->state, cache,
                                                   PreparedEntries::kJobsMin, earlier.hashed.ids);
    auto executed = execute_and_compare(parent, block, prepared, cache);
    if (executed || !ledger::check_files_again(parent->state, cache)) return executed;
    // A file may have been damaged since its last check.  Then the second attempt throws.
    return execute_and_compare(parent, block, prepared, cache);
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
            gap_of(before.work, before.iat, header),
            header.work,
            token.jws.kid};
}

HeaderParent header_parent(const BlockSummary& block) {
    const auto& header = block.header();
    return {block.id(), block.height(), header.iat,   header.difficulty,
            block.gap,  header.work,    block.miner()};
}

std::int64_t next_difficulty(const HeaderParent& parent, const ledger::Params& params) {
    if (parent.gap == kFollowUpGap) return std::max(parent.difficulty, params.difficulty_min);
    return next_difficulty(parent.height.next(), parent.difficulty, parent.gap, params);
}

base::RuleResult<void> validate_header(const HeaderParent& parent, const BlockToken& block,
                                       const ledger::Rules& rules, base::Time now,
                                       bool rules_known) {
    const auto entries_max =
        rules_known ? rules.params.block_entries_max : ledger::kBlockEntriesCeiling;
    if (block.header.entries_count > entries_max) return Fault::block_too_large;
    if (const auto valid = validate_work(parent, block, rules, rules_known); !valid) return valid;
    if (const auto valid = validate_time(parent, block.header, rules, rules_known, now); !valid)
        return valid;
    return validate_follow_up(parent, block, is_within_lease(block.header.height));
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
    const auto before = header_parent(parent);
    if (const auto valid = validate_header(before, block, parent.rules, now); !valid) return valid;
    if (const auto miner = validate_signature(parent, block, cache); !miner) return miner.error();
    return validate_follow_up(before, block, allows_follow_up(parent));
}

bool may_pass_later(Fault fault) { return base::rule(fault).retry == base::Retry::block; }

bool is_proven_by_id(Fault fault) {
    // `validate_block` checks these two before it knows that the entries match the root.
    return !may_pass_later(fault) && fault != Fault::block_too_large &&
           fault != Fault::wrong_entries_root;
}

base::RuleResult<ValidBlockPtr> validate_block(const ValidBlockPtr& parent, Block block,
                                               base::Time now, ledger::ValidationCache& cache,
                                               const EarlierWork& earlier) {
    const Header& header = block.token.header;
    const auto& params = parent->params();
    const auto in_block = [&](const Refusal& why) {
        return Refusal{why.fault, "block " + std::to_string(header.height.value) +
                                      (why.detail.empty() ? "" : ": " + why.detail)};
    };
    if (!ledger::supports_protocol(parent->rules.version))
        return in_block(
            {Fault::unknown_protocol, "protocol version " + std::to_string(parent->rules.version)});
    const auto header_before = header_parent(*parent);
    if (const auto valid = validate_size(block, params); !valid) return in_block(valid.error());
    if (const auto valid = validate_work(header_before, block.token, parent->rules, true); !valid)
        return in_block(valid.error());
    const auto miner = validate_signature(*parent, block.token, cache);
    if (!miner) return in_block(miner.error());
    if (const auto valid = validate_time(header_before, header, parent->rules, true, now); !valid)
        return in_block(valid.error());
    if (const auto valid =
            validate_follow_up(header_before, block.token, allows_follow_up(*parent));
        !valid)
        return in_block(valid.error());
    if (const auto valid = validate_entries(block, earlier.hashed); !valid)
        return in_block(valid.error());
    auto executed = validate_execution(parent, block, earlier, cache);
    if (!executed) return in_block(executed.error());
    if (const auto valid = validate_segment(*parent, header); !valid)
        return in_block(valid.error());
    for (const auto& receipt : executed->receipts) cache.transactions.mark_in_block(receipt.id);
    return make_valid_block(parent, std::move(block), std::move(*executed), *miner);
}

}  // namespace chain
