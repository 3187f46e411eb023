// SPDX-License-Identifier: Apache-2.0
// Fork choice.
//
// Among the chains that contain the last final block, a node prefers the one with the highest
// justified checkpoint, and then the one with the most work.  If the work is equal, it prefers the
// lower work hash, which no miner can choose, and then the lower id.  So the choice depends only on
// which blocks and votes exist, never on the order in which they arrived, and nodes that have the
// same ones agree.
//
// Votes count even if no block contains them yet.  Otherwise a miner with much computing power
// could cancel a vote by mining a longer branch without it, and after a partition the witnesses
// could have voted for a branch that nobody extends.
#include "chain/chain.hpp"

#include <algorithm>
#include <functional>

#include "base/assert.hpp"
#include "chain/draft.hpp"

namespace chain {

using base::Fault;
using base::Refusal;

namespace {

constexpr std::size_t kRefusedMax = 10'000;  // ids of refused blocks
/// The miner can find a nonce for one draft while the next one is being made.
constexpr std::size_t kKeptDraftsMax = 2;

}  // namespace

bool has_more_work(const ValidBlock& a, const ValidBlock& b) {
    if (a.work() != b.work()) return a.work() > b.work();
    if (a.content.token.work_hash != b.content.token.work_hash)
        return a.content.token.work_hash < b.content.token.work_hash;
    return a.id() < b.id();
}

Chain::Chain(ValidBlockPtr genesis, std::optional<ledger::Checkpoint> pinned)
    : genesis_{std::move(genesis)}, tip_{genesis_}, final_{genesis_}, justified_{genesis_} {
    JOT_ASSERT(genesis_->height().value == 0);
    blocks_ = blocks_.put(genesis_->id().hash, genesis_);
    leaves_.emplace(genesis_->id(), genesis_);
    if (pinned) pin(*pinned);
}

std::optional<ledger::Checkpoint> Chain::missing_pin() const {
    for (const auto& block : pinned_)
        if (block.height > tip_->height()) return block;
    return std::nullopt;
}

void Chain::resume_at(const ValidBlockPtr& saved) {
    JOT_ASSERT(tip_ == genesis_ && saved->parent == nullptr && saved->archive != nullptr);
    tip_ = final_ = justified_ = saved;
    blocks_ = blocks_.put(saved->id().hash, saved);
    leaves_ = {{saved->id(), saved}};
}

void Chain::use_saved(const SavedBlock& saved) {
    const auto oldest = find(saved.id);
    if (oldest == nullptr || final_->ancestor(oldest->height()) != oldest.get()) return;
    std::vector<ValidBlockPtr> later;
    blocks_.for_each([&](const base::Hash&, const ValidBlockPtr& block) {
        if (block->height() > oldest->height()) later.push_back(block);
    });
    std::ranges::sort(later, {}, [](const auto& block) { return block->height(); });
    const auto root = copy_block(*oldest, saved);
    auto moved = ledger::Trie<ValidBlockPtr>{}.put(genesis_->id().hash, genesis_);
    moved = moved.put(saved.id.hash, root);
    for (auto& block : later) {
        // Blocks of abandoned branches stay as they are.  Votes for them reveal a conflict.
        if (block->contains(*oldest))
            block = copy_block(*block, *moved.find(block->header().prev.hash));
        moved = moved.put(block->id().hash, block);
    }
    blocks_ = std::move(moved);
    for (auto* block : {&tip_, &final_, &justified_}) *block = find((*block)->id());
    for (auto& [id, leaf] : leaves_) leaf = find(id);
}

std::optional<base::Height> Chain::find_height(const base::BlockId& id) const {
    if (const auto block = find(id)) return block->height();
    return tip_->archive == nullptr ? std::nullopt : tip_->archive->find(id);
}

ValidBlockPtr Chain::find(const base::BlockId& id) const {
    const ValidBlockPtr* block = blocks_.find(id.hash);
    return block == nullptr ? nullptr : *block;
}

void Chain::keep_draft(Draft& draft) {
    if (drafts_.size() == kKeptDraftsMax) drafts_.erase(drafts_.begin());
    drafts_.push_back({draft.header, std::move(draft.execution)});
}

const ExecutionResult* Chain::find_draft(const Header& header) const {
    for (const auto& [drafted, execution] : drafts_)
        if (drafted.prev == header.prev && drafted.iat == header.iat &&
            drafted.entries_root == header.entries_root)
            return execution.get();
    return nullptr;
}

base::RuleResult<ValidBlockPtr> Chain::add(Block block, base::Time now,
                                           ledger::ValidationCache& cache,
                                           const HashedEntries& hashed) {
    if (auto known = find(block.token.id)) return known;
    const Header& header = block.token.header;
    if (header.height.value == 0) return Fault::wrong_chain;
    const auto parent = find(header.prev);
    if (parent == nullptr && !find_height(header.prev)) return Fault::unknown_parent;
    const bool replaces_pinned = std::ranges::any_of(pinned_, [&](const auto& pinned) {
        return header.height == pinned.height && block.token.id != pinned.id;
    });
    if (replaces_pinned || parent == nullptr || !parent->contains(*final_))
        return Refusal{Fault::below_final, "block " + std::to_string(header.height.value)};
    const auto id = block.token.id;
    const EarlierWork earlier{.draft = find_draft(header), .hashed = hashed};
    auto added = validate_block(parent, std::move(block), now, cache, earlier);
    if (!added) {
        if (is_proven_by_id(added.fault())) {
            if (refused_.size() >= kRefusedMax) refused_.erase(refused_.begin());
            refused_.insert(id);
        }
        return added;
    }
    blocks_ = blocks_.put((*added)->id().hash, *added);
    leaves_.erase(parent->id());
    leaves_.emplace((*added)->id(), *added);
    if (is_preferred(**added, *tip_)) tip_ = *added;
    add_votes_of(**added, cache);
    update_final();
    std::erase_if(drafts_, [&](const auto& draft) { return draft.header.prev != tip_->id(); });
    return added;
}

/// Votes in a block count on all branches.  If a reorganisation removes the block, they are still
/// here for the next one.
void Chain::add_votes_of(const ValidBlock& block, ledger::ValidationCache& cache) {
    for (std::size_t i = 0; i < block.receipts.size(); ++i) {
        if (ledger::is_transaction(block.receipts[i])) continue;
        auto vote = ledger::parse_vote(block.content.entries[i]);
        JOT_ASSERT(vote.has_value());
        // This fails if the target is not above the last final block.  Then the vote does not
        // matter.
        static_cast<void>(add_vote(std::move(*vote), cache));
    }
}

base::RuleResult<bool> Chain::add_vote(ledger::Vote vote, ledger::ValidationCache& cache) {
    if (votes_.contains(vote.id)) return false;
    const auto target = find(vote.target.id);
    if (target == nullptr || target->height() <= final_->height()) return Fault::vote_target;
    if (const auto valid = validate_vote(vote, *target, cache); !valid) return valid.error();
    const auto id = vote.id;
    const auto key = vote.jws.kid;
    const auto [first, last] = votes_by_key_.equal_range(key);
    for (auto own = first; own != last; ++own) {
        const auto& other = votes_.at(own->second).vote;
        if (ledger::is_equivocation(other, vote))
            equivocations_.try_emplace(key, other.token, vote.token);
    }
    votes_by_target_[target->id()].insert(key);
    votes_by_key_.emplace(key, id);
    votes_.emplace(id, ValidVote{id, std::move(vote)});
    update_justified(target);
    return true;
}

std::size_t Chain::count_votes(const ValidBlock& checkpoint) const {
    const auto votes = votes_by_target_.find(checkpoint.id());
    if (votes == votes_by_target_.end()) return 0;
    const auto& voters = voters_of(checkpoint);
    return static_cast<std::size_t>(std::ranges::count_if(
        voters, [&](const auto& voter) { return votes->second.contains(voter); }));
}

void Chain::update_justified(const ValidBlockPtr& target) {
    if (!ledger::two_thirds(count_votes(*target), voters_of(*target).size())) return;
    if (!target->contains(*final_)) {
        has_conflict_ = true;
        return;
    }
    if (target->height() < justified_->height()) return;
    if (target->height() == justified_->height() && !has_more_work(*target, *justified_)) return;
    justified_ = target;
    update_tip();
}

bool Chain::is_preferred(const ValidBlock& a, const ValidBlock& b) const {
    const bool a_has_justified = a.contains(*justified_);
    if (a_has_justified != b.contains(*justified_)) return a_has_justified;
    return has_more_work(a, b);
}

void Chain::update_tip() {
    for (const auto& [id, leaf] : leaves_)
        if (is_preferred(*leaf, *tip_)) tip_ = leaf;
    update_final();
}

/// Follows the last final block that the state of the tip names.  Removes branches that do not
/// contain it, and votes that no longer matter.
void Chain::update_final() {
    const auto height = tip_->finality.final;
    if (height <= final_->height()) return;
    final_ = find(tip_->ancestor(height)->id());
    if (!justified_->contains(*final_)) justified_ = final_;
    std::erase_if(leaves_, [&](const auto& leaf) { return !leaf.second->contains(*final_); });
    std::erase_if(votes_by_key_, [&](const auto& own) {
        return votes_.at(own.second).vote.target.height <= final_->height();
    });
    std::erase_if(votes_, [&](const auto& vote) {
        return vote.second.vote.target.height <= final_->height();
    });
    std::erase_if(votes_by_target_, [&](const auto& votes) {
        return find(votes.first)->height() <= final_->height();
    });
}

std::vector<std::string> Chain::votes_for_next_block(const ValidBlock& parent) const {
    std::vector<const ledger::Vote*> votes;
    for (const auto& [id, valid] : votes_) {
        const ValidBlock* target = parent.ancestor(valid.vote.target.height);
        if (target != nullptr && target->id() == valid.vote.target.id &&
            target->height() > parent.finality.final && parent.find_entry(id) == nullptr)
            votes.push_back(&valid.vote);
    }
    std::ranges::sort(votes, std::greater{}, [](const ledger::Vote* vote) {
        return std::pair{vote->target.height, vote->id};
    });
    std::vector<std::string> tokens;
    for (const ledger::Vote* vote : votes) tokens.push_back(vote->token);
    return tokens;
}

}  // namespace chain
