// SPDX-License-Identifier: Apache-2.0
#include "sim/attackers.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "testnet/testnet.hpp"

namespace sim {

namespace {

/// Its time is the earliest possible plus `delay` seconds.
chain::Draft draft_on(const chain::ValidBlockPtr& parent, const std::vector<std::string>& entries,
                      Node& node, ledger::ValidationCache& cache, std::int64_t delay = 0) {
    const base::Time time{std::max(node.now(), chain::earliest_time(*parent)).seconds + delay};
    return chain::draft_block(parent, entries, time, node.signer().key().id(), cache);
}

/// Makes a full block on `parent` with those of the entries that are valid there.
chain::Block block_on(const chain::ValidBlockPtr& parent, const std::vector<std::string>& entries,
                      Node& node, ledger::ValidationCache& cache) {
    return testnet::make_block(draft_on(parent, entries, node, cache), node.signer());
}

}  // namespace

chain::ValidBlockPtr find_block(const Node& node, const base::BlockId& id) {
    const auto* block = node.view().blocks.find(id.hash);
    JOT_ASSERT(block != nullptr);
    return *block;
}

chain::Block vary_draft(const chain::Draft& draft, const std::vector<std::string>& entries,
                        Node& node, ledger::ValidationCache& cache, std::int64_t delay) {
    auto other = draft_on(find_block(node, draft.parent), entries, node, cache, delay);
    if (draft.is_follow_up) chain::make_follow_up(other);
    return testnet::make_block(other, node.signer());
}

std::vector<std::string> MaliciousAdmin::attack(Node& honest, const base::WalletId& victim) {
    const auto id = base::text(victim);
    const auto take = [&](const char* role) {
        return base::Json::object({{"action", "set_roles"},
                                   {"give", base::Json::Array{}},
                                   {"take", base::Json::Array{role}},
                                   {"wallet", id}});
    };
    const auto set_param = [](const char* name, std::int64_t value) {
        return base::Json::object({{"action", "set_params"},
                                   {"after", 64},
                                   {"changes", base::Json::object({{name, value}})}});
    };
    const auto tip = honest.view().tip;
    std::vector<std::string> accepted;
    for (const auto& action :
         {take("admin"), take("miner"), take("witness"),
          set_param("protocol_version", tip->rules.version + 1), set_param("block_entries_max", 1),
          set_param("interval_seconds", 3'600),
          base::Json::object({{"action", "revoke_wallet"}, {"wallet", id}}),
          testnet::set_key(victim, node_.signer(), tip->network, tip->header().iat),
          base::Json::object({{"action", "retire_function"}, {"name", "register_student"}})}) {
        ++attacks_;
        const auto wallet = ledger::find_wallet_by_key(tip->state, node_.signer().key().id());
        const auto seq = ledger::last_seq(tip->state, wallet->id).seq + 1;
        if (honest.submit_token(
                testnet::sign_tx(node_.signer(), {tip->network,
                                                  seq,
                                                  tip->header().iat,
                                                  {honest.now().seconds + testnet::kTxSeconds},
                                                  {action}})))
            accepted.push_back(*action.find("action")->string());
    }
    return accepted;
}

VoteCensor::VoteCensor(Node& node) : node_{node} {
    node.on_nonce = [this](chain::Draft draft) {
        std::erase_if(draft.entries, ledger::is_vote_token);
        node_.add_mined_block(vary_draft(draft, draft.entries, node_, cache_));
    };
}

CheckpointForker::CheckpointForker(Node& node) : node_{node} {
    node.on_nonce = [this](const chain::Draft& draft) {
        // A competing block needs the full work.
        const auto* checkpoint = draft.is_follow_up ? nullptr : target();
        if (checkpoint == nullptr)
            return node_.add_mined_block(testnet::make_block(draft, node_.signer()));
        last_target_ = checkpoint->height();
        ++forks_;
        auto block = block_on(checkpoint->parent, draft.entries, node_, cache_);
        const auto id = block.token.id;
        node_.add_mined_block(std::move(block));
        if (const auto* added = node_.view().blocks.find(id.hash)) node_.announce(**added);
    };
}

const chain::ValidBlock* CheckpointForker::target() const {
    const auto& view = node_.view();
    const auto& checkpoint = *view.checkpoint;
    const bool is_new = checkpoint.height() > last_target_ && checkpoint.parent != nullptr;
    const bool in_time = view.tip->height().value < checkpoint.height().value + 2;
    const bool is_own = checkpoint.miner() == node_.signer().key().id();
    return is_new && in_time && !is_own && view.votes > 0 ? &checkpoint : nullptr;
}

DoubleVoter::DoubleVoter(Node& node) : node_{node} {
    node.on_nonce = [this](const chain::Draft& draft) {
        const auto parent = find_block(node_, draft.parent);
        if (draft.header.height.value % parent->params().checkpoint_interval != 0)
            return node_.add_mined_block(testnet::make_block(draft, node_.signer()));
        ++pairs_;
        // The delay makes sure that the two blocks differ.
        auto other = vary_draft(draft, draft.entries, node_, cache_, 2);
        publish(testnet::make_block(draft, node_.signer()));
        publish(std::move(other));
    };
}

void DoubleVoter::publish(chain::Block block) {
    const auto id = block.token.id;
    node_.add_mined_block(std::move(block));
    const auto* added = node_.view().blocks.find(id.hash);
    if (added == nullptr) return;
    node_.announce(**added);
    node_.add_vote(testnet::sign_vote(node_.signer(), **added));
}

SecretMiner::SecretMiner(Node& node, Moment moment) : node_{node}, moment_{moment} {
    node.on_nonce = [this](const chain::Draft& draft) { extend_branch(draft); };
}

/// Returns true if another checkpoint is justified, or if the chain no longer contains the block at
/// which the branch starts.
bool SecretMiner::has_failed() const {
    const auto& view = node_.view();
    return base_ == nullptr || view.justified->id() != base_->id() || !view.tip->contains(*base_);
}

bool SecretMiner::moment_has_come() const {
    const auto& view = node_.view();
    const auto interval = base_->params().checkpoint_interval;
    const auto depth = view.tip->height().value - base_->height().value;
    switch (moment_) {
        case Moment::before_checkpoint: return depth >= interval - 1;
        case Moment::at_checkpoint: return depth >= interval;
        case Moment::at_first_vote: return depth >= interval && view.votes > 0;
    }
    return false;
}

void SecretMiner::extend_branch(const chain::Draft& draft) {
    if (draft.is_follow_up) return;  // it has not paid for a full block
    if (has_failed()) {
        base_ = node_.view().justified;
        branch_.clear();
    }
    const auto& parent = branch_.empty() ? base_ : branch_.back();
    auto block = chain::validate_block(parent, block_on(parent, draft.entries, node_, cache_),
                                       node_.now(), cache_);
    // The block is invalid if its time is too far in the future.  Then the miner tries again.
    if (block) branch_.push_back(*block);
    publish_if_ready();
}

void SecretMiner::publish_if_ready() {
    if (branch_.empty() || has_failed() || branch_.back()->work() <= node_.view().tip->work() ||
        !moment_has_come())
        return;
    ++branches_;
    const auto published = std::exchange(branch_, {});
    base_.reset();
    for (const auto& block : published) node_.add_mined_block(block->content);
    node_.announce(*published.back());
}

}  // namespace sim
