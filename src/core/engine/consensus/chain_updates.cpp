// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/chain_updates.hpp"

#include <algorithm>
#include <utility>

#include "engine/consensus/known_blocks.hpp"
#include "engine/peers/answers.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

std::string name_of(const chain::BlockToken& token) {
    return "block " + std::to_string(token.header.height.value);
}

/// A vote can refer to a block that the snapshot does not include.  The node cannot validate that
/// vote or its block yet, and the sender is not to blame.
template <class Validation>
auto refuse_before_snapshot(const Validation& validate) -> decltype(validate()) {
    try {
        return validate();
    } catch (const chain::BeforeSnapshot& error) {
        return Refusal{Fault::unknown_parent, error.what()};
    }
}

}  // namespace

std::string describe_invalid_on_disk(const std::string& what, Fault fault) {
    return what + " is on the disk, but is not valid: rule " +
           std::string{base::rule(fault).number} + ' ' + std::string{base::rule(fault).name};
}

void ChainUpdates::begin_step(const Event& event) {
    const auto* block = std::get_if<FileBlock>(&event);
    const auto* file = std::get_if<FileEnd>(&event);
    is_restoring_ = std::holds_alternative<BlockRestored>(event) || (block && !block->download) ||
                    (file && !file->download);
    is_reading_file_ = is_restoring_ || block || file;
}

void ChainUpdates::on(const DraftAllowed& event) {
    auto draft = mining_.make_draft(event.gas_max);
    if (!draft) return;
    writable_chain_.keep_draft(*draft);
    outbox_.add(StartMining{std::move(*draft)});
}

void ChainUpdates::on(BlockMined event) {
    const auto name = name_of(event.block.token);
    const bool is_late = event.block.token.header.prev != chain_.tip()->id();
    mining_.block_mined();
    if (pauses_.any()) return;  // the miner found the nonce before it was stopped
    // The roots of our own block come from the same files, so they cannot reveal damage.
    if (const auto parent = chain_.find(event.block.token.header.prev))
        ledger::check_files_again(parent->state, cache_);
    const auto added = add_block(std::move(event.block), {});
    if (!added)
        outbox_.remember_refusal(added.error(), "our own " + name);
    else if (is_late)
        outbox_.log(name + " was mined too late: another block has the same parent");
}

void ChainUpdates::on(const VoteSigned& event) {
    const auto added = add_vote(event.token);
    if (!added) return outbox_.remember_refusal(added.error(), "our own vote");
    connections_.send_own_vote(event.token);
}

void ChainUpdates::on(BlockRestored event) {
    const auto& token = event.block.token;
    const auto name = name_of(token);
    if (token.id == chain_.genesis()->id() || is_archived(chain_, token.header.height) ||
        has_outdated_parent(chain_, token.header))
        return;
    if (chain_.find(token.header.prev) == nullptr) return detached_.add(std::move(event.block));
    if (const auto added = add_block(std::move(event.block), {.from_disk = true}); !added)
        outbox_.log(describe_invalid_on_disk(name, added.fault()));
}

void ChainUpdates::on(const BlockSaved& event) {
    writable_chain_.use_saved(event.block);
    transactions_.use_copy_of_tip();
}

base::RuleResult<void> ChainUpdates::add_block(chain::Block block, const Source& source) {
    const auto old_tip = chain_.tip();
    auto added = add_single_block(std::move(block), source.from_disk, source.hashed);
    if (!added) return added;
    while (auto next = detached_.take_next())
        static_cast<void>(add_single_block(std::move(*next), true));
    if (chain_.tip() != old_tip) tip_changed(old_tip, source);
    return added;
}

base::RuleResult<void> ChainUpdates::add_single_block(chain::Block block, bool from_disk,
                                                      const chain::HashedEntries& hashed) {
    const auto id = block.token.id;
    if (is_known(chain_, block.token)) return {};
    if (chain_.was_refused(id)) return Refusal{Fault::block_shape, "the block was refused before"};
    const auto name = name_of(block.token);
    // The node has accepted a stored block before, and may have reported it as final.  If it is in
    // the future now, the clock may be the one that is wrong.
    const auto now = from_disk ? std::max(clock_now(), block.token.header.iat) : clock_now();
    auto added = refuse_before_snapshot(
        [&] { return writable_chain_.add(std::move(block), now, cache_, hashed); });
    if (!added) {
        outbox_.remember_refusal(added.error(), name);
        return added.error();
    }
    if (!from_disk) {
        auto lines = chain::block_text((*added)->content);
        outbox_.work().useful_bytes += std::ssize(lines);
        outbox_.add(StoreBlock{std::move(lines), id, (*added)->height()});
    }
    for (const auto& receipt : (*added)->receipts)
        if (const auto vote = chain_.votes().find(receipt.id); vote != chain_.votes().end())
            voting_.vote_seen(vote->second.vote);
    if (!from_disk) mining_.block_added(**added);
    detached_.parent_added(id);
    const auto early = early_votes_.take(id);
    early_votes_.remove_up_to(chain_.final()->height());
    std::vector<base::EntryId> fresh;
    for (const auto& token : early)
        if (const auto is_new = add_vote(token); is_new && *is_new)
            fresh.push_back({base::sha256(token)});
    connections_.relay_votes(std::move(fresh));
    return {};
}

base::RuleResult<bool> ChainUpdates::add_vote(const std::string& token) {
    auto vote = ledger::parse_vote(token);
    if (!vote) return vote.error();
    if (vote->network != chain_.genesis()->id()) return Fault::wrong_network;
    if (vote->target.height <= chain_.final()->height()) return false;
    if (chain_.find(vote->target.id) == nullptr) return keep_early_vote(std::move(*vote));
    const auto copy = *vote;
    const auto old_tip = chain_.tip();
    const auto is_new =
        refuse_before_snapshot([&] { return writable_chain_.add_vote(std::move(*vote), cache_); });
    if (!is_new) return is_new;
    if (*is_new) voting_.vote_seen(copy);
    if (chain_.tip() != old_tip) tip_changed(old_tip, {});
    return is_new;
}

base::RuleResult<bool> ChainUpdates::keep_early_vote(ledger::Vote vote) {
    // Anyone can write a vote.  Looking up the signer first saves verifying most forged signatures.
    const auto& tip = *chain_.tip();
    const auto signer = ledger::find_voting_key(tip.state, vote.jws.kid, cache_);
    if (!signer ||
        (!signer->has_role && !std::ranges::binary_search(chain::voters_of(tip), vote.jws.kid)))
        return false;
    if (early_votes_.contains(vote)) return false;
    if (const auto good = ledger::verify_vote(vote, signer->key, cache_); !good)
        return good.error();
    voting_.early_vote_seen(vote);
    early_votes_.add(std::move(vote));
    return false;
}

void ChainUpdates::tip_changed(const chain::ValidBlockPtr& old_tip, const Source& source) {
    const auto& tip = *chain_.tip();
    const auto& common = chain::common_ancestor(*old_tip, tip);
    if (&common != old_tip.get())
        outbox_.log("reorganisation: replaced " +
                    std::to_string(old_tip->height().value - common.height().value) +
                    " blocks from block " + std::to_string(common.height().value + 1) + " on");
    mining_.tip_changed(common);
    auto lost = transactions_.tip_changed(*old_tip, common);
    voting_.tip_changed(common);
    if (!is_restoring_) {
        for (auto& line : lost) outbox_.log(std::move(line));
        outbox_.log(name_of(tip.content.token) + " " + tip.id().hex() + ", " +
                    std::to_string(tip.content.entries.size()) + " entries");
        if (tip.rules.version != old_tip->rules.version)
            outbox_.log("The network uses protocol version " + std::to_string(tip.rules.version) +
                        " now.");
        if (tip.params() != old_tip->params())
            outbox_.log("New parameters of the network apply now.");
    }
    // Peers compare their clocks with announced blocks, so a node that is catching up announces
    // only the last one.
    if (!is_reading_file_ && source.announce) announce_tip(*old_tip, source.peer);
    transactions_.continue_after_block();
}

void ChainUpdates::announce_tip(const chain::ValidBlock& old_tip,
                                std::optional<wire::PeerId> source) {
    const auto& tip = *chain_.tip();
    const auto& token = tip.content.token.jws.token;
    // The block may contain these transactions.
    if (!connections_.holds_transactions()) transactions_.send_batch(old_tip.id());
    // `head` cannot carry the ids of a long block.
    if (tip.receipts.size() > wire::kIdsMax && tip.receipts.size() <= wire::kNewBlockIdsMax) {
        wire::NewBlock message{token, {}};
        for (const auto& receipt : tip.receipts) message.entries.push_back(receipt.id);
        auto peers = connections_.peers().ready();
        std::erase_if(peers, [&](auto peer) {
            return peer == source || !connections_.peers().knows_new_block(peer);
        });
        outbox_.send_each(peers, std::move(message));
    }
    connections_.send_all(announcement_of(tip), source);
    // The sender has the entries.  It learns that its block is in our chain.
    if (source) outbox_.send(*source, wire::Head{token, {}});
}

void ChainUpdates::describe(View& view) const {
    view.genesis = chain_.genesis();
    view.tip = chain_.tip();
    view.blocks = chain_.blocks();
    for (const auto& [id, leaf] : chain_.leaves()) view.leaves.push_back(leaf);
    const auto& checkpoint = newest_checkpoint(chain_);
    view.final = chain_.final();
    view.justified = chain_.justified();
    view.checkpoint = chain_.find(checkpoint.id());
    view.voters = chain::voters_of(checkpoint).size();
    view.votes = chain_.count_votes(checkpoint);
    view.has_conflict = chain_.has_conflict();
    view.missing_pin = chain_.missing_pin();
    for (const auto& [key, votes] : chain_.equivocations()) {
        const auto signer = ledger::find_voting_key(chain_.tip()->state, key, cache_);
        if (signer && signer->has_role) view.equivocations.push_back(votes);
    }
}

}  // namespace engine
