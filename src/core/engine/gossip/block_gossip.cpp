// SPDX-License-Identifier: Apache-2.0
// How new blocks travel.
//
// Executing a block takes much longer than sending it.  So a node forwards a block with `new_block`
// as soon as its header, its signature and its entries root are valid.  It then executes the block,
// stores it, and announces it with `head`.  Only `head` says that the block is valid and on the
// sender's disk, so nobody relies on a block that the node could lose in a crash.
//
// The sender of `new_block` is blamed only for what it could check.  Otherwise a malicious miner
// could make all honest nodes disconnect each other.  But then nobody pays for an invalid block, so
// two rules limit the damage:
// - The block must continue our tip.  Keys that could mine on older blocks are of no use.
// - After one failure, the blocks of this miner need `head` again (FailedMiners).
//
// The loop cannot answer `get` while it executes a block.  So the node also sends the entries that
// it lacked itself.  They have a message of their own, because `entries` must be valid tokens.
#include "engine/gossip/block_gossip.hpp"

#include <algorithm>
#include <utility>

#include "base/work.hpp"
#include "engine/consensus/known_blocks.hpp"
#include "engine/peers/answers.hpp"
#include "ledger/protocol_version.hpp"

namespace engine {

using base::Fault;

namespace {

/// If incomplete new blocks need this much memory, those of strangers are left to Sync.
constexpr std::int64_t kRelayBytesMax = 16 << 20;
/// The limit for the entries that follow `new_block`.  Peers request the rest after `head`.
constexpr std::size_t kForwardedBytesMax = wire::kPushQueueBytes;
constexpr std::size_t kEarlyHeadsMax = 32;

/// Returns true if the time of this new block may show that our clock is wrong.  A miner can sign
/// any time, so the header must be valid apart from rule 3.13.
bool may_show_clock_error(const chain::BlockToken& block, const chain::Chain& chain,
                          base::Time now) {
    const auto& header = block.header;
    if (const auto parent = chain.find(header.prev))
        return parent->contains(*chain.final()) &&
               chain::validate_header(chain::header_parent(*parent), block, parent->rules,
                                      header.iat)
                   .has_value();
    // If our clock is behind, this node refuses new blocks, so it does not know the parents of
    // later ones.
    return header.iat > now && header.difficulty >= chain.tip()->params().difficulty_min &&
           base::meets_difficulty(block.work_hash, header.difficulty);
}

std::vector<std::string_view> entries_to_forward(const Relay::Announcement& complete) {
    std::vector<std::string_view> tokens;
    std::size_t bytes = 0;
    for (const auto position : complete.received) {
        const auto& token = complete.block.entries[position];
        if ((bytes += token.size()) > kForwardedBytesMax) break;
        tokens.emplace_back(token);
    }
    return tokens;
}

}  // namespace

bool BlockGossip::check_clock(wire::PeerId from, const chain::BlockToken& block) {
    const auto& miner = block.jws.kid;
    const auto& header = block.header;
    if (own_miner_ == miner || sync_.is_catching_up(now_) || !clock_.is_new(miner, header.iat) ||
        !may_show_clock_error(block, chain_, clock_now()))
        return true;
    const auto& tip = *chain_.tip();
    const auto wallet = cache_.wallets.find_by_key(tip.state, miner);
    if (wallet == nullptr || wallet->revoked || !wallet->has_role("miner")) return true;
    if (!cache_.verifier.verify(block.jws, wallet->key)) {
        connections_.disconnect(from, Fault::block_signature);
        return false;
    }
    const auto parent = chain_.find(header.prev);
    clock_.add(miner, header.iat, tip.params(),
               parent != nullptr && chain::is_follow_up(parent->work(), header));
    return true;
}

bool BlockGossip::has_relay_space(wire::PeerId peer) const {
    return connections_.is_member(peer) || relay_.bytes() < kRelayBytesMax;
}

bool BlockGossip::is_new_block(const chain::BlockToken& block) const {
    return !is_known(chain_, block) && !is_before_snapshot(chain_, block.header.height) &&
           !chain_.was_refused(block.id);
}

bool BlockGossip::may_forward(const chain::BlockToken& block) const {
    const auto& tip = *chain_.tip();
    return block.header.prev == tip.id() && ledger::supports_protocol(tip.rules.version) &&
           !failed_miners_.contains(tip.state, block.jws.kid) && is_new_block(block);
}

void BlockGossip::receive(wire::PeerId from, wire::Head message) {
    auto token = chain::parse_block_token(message.token);
    if (!token) return connections_.disconnect(from, token.error());
    connections_.set_head(from, token->header.height, token->id);
    if (!is_new_block(*token)) return;
    if (pauses_.stops_downloads()) return sync_.want_parents(from);
    if (!check_clock(from, *token)) return;
    if (chain::has_follow_ups(chain_.tip()->rules) && connections_.is_member(from) &&
        chain_.find(token->header.prev) == nullptr) {
        if (early_heads_.size() == kEarlyHeadsMax) early_heads_.pop_front();
        early_heads_.push_back({from, *token, message.entries});
    }
    begin_head(from, std::move(*token), std::move(message.entries), true);
}

void BlockGossip::continue_early_heads() {
    const auto is_decided = [this](const EarlyHead& early) {
        const auto& header = early.token.header;
        return header.height <= chain_.final()->height() || chain_.find(header.prev) != nullptr;
    };
    while (!forwarded_ && !pauses_.stops_downloads()) {
        const auto found = std::ranges::find_if(early_heads_, is_decided);
        if (found == early_heads_.end()) return;
        auto early = std::move(*found);
        early_heads_.erase(found);
        if (connections_.peers().contains(early.from) && is_new_block(early.token) &&
            early.token.header.height > chain_.final()->height())
            begin_head(early.from, std::move(early.token), std::move(early.ids), false);
    }
}

void BlockGossip::begin_head(wire::PeerId from, chain::BlockToken token,
                             std::vector<base::EntryId> ids, bool may_forward_block) {
    if (!has_relay_space(from)) return sync_.want_headers(from);
    switch (begin_block(from, std::move(token), std::move(ids), Relay::Claim::valid)) {
        case Relay::Next::nothing: return;
        case Relay::Next::parents: return sync_.want_parents(from);
        case Relay::Next::headers: return sync_.want_headers(from);
        case Relay::Next::entries: break;
    }
    auto missing = relay_.missing(from);
    if (missing.empty()) return complete_block(from, may_forward_block);
    if (missing.size() <= wire::kIdsMax) return outbox_.send(from, wire::Get{std::move(missing)});
    relay_.remove_peer(from);
    sync_.want_headers(from);
}

/// The node requests nothing here, because `head` follows if the block is valid.
void BlockGossip::receive(wire::PeerId from, wire::NewBlock message) {
    auto token = chain::parse_block_token(message.token);
    if (!token) return connections_.disconnect(from, token.error());
    if (std::ssize(message.entries) != token->header.entries_count)
        return connections_.disconnect(from, Fault::wrong_entries_root);
    if (!is_new_block(*token) || pauses_.stops_downloads() || !has_relay_space(from) ||
        !check_clock(from, *token))
        return;
    if (begin_block(from, std::move(*token), std::move(message.entries),
                    Relay::Claim::entries_match) == Relay::Next::entries)
        complete_block(from);
}

void BlockGossip::receive(wire::PeerId from, wire::NewBlockEntries message) {
    const auto* announced = relay_.find(from);
    if (announced == nullptr || announced->claim != Relay::Claim::entries_match) return;
    if (!is_new_block(announced->block.token) || !has_relay_space(from))
        return relay_.remove_peer(from);
    for (auto& token : message.tokens) {
        const base::EntryId id{base::sha256(token)};
        if (!relay_.add_entry(from, id, std::move(token)))
            return connections_.disconnect(from, Fault::block_too_large);
    }
    complete_block(from);
}

bool BlockGossip::begin_entries(wire::PeerId from) {
    if (!has_relay_space(from)) {
        relay_.remove_peer(from);
        sync_.want_headers(from);
    }
    const auto* announced = relay_.find(from);
    return announced != nullptr && announced->claim == Relay::Claim::valid &&
           may_forward(announced->block.token);
}

Relay::Next BlockGossip::begin_block(wire::PeerId from, chain::BlockToken token,
                                     std::vector<base::EntryId> ids, Relay::Claim claim) {
    const auto height = token.header.height;
    const auto [next, refusal] = relay_.receive_head(from, std::move(token), std::move(ids), chain_,
                                                     clock_now(), cache_, claim);
    if (clock_guard_.jump() > 0) relay_.receive_progress(from, now_);  // timeouts use the held time
    if (refusal && refusal->fault == Fault::time_in_future)
        outbox_.remember_refusal(*refusal, "block " + std::to_string(height.value));
    if (refusal && !chain::may_pass_later(refusal->fault)) connections_.disconnect(from, *refusal);
    const auto find_and_charge = [this](const base::EntryId& id) {
        const auto* entry = find_entry(id, pool_, chain_);
        // The copy costs as much as an answer.
        if (entry != nullptr) outbox_.work().sent_bytes += std::ssize(*entry);
        return entry;
    };
    if (next != Relay::Next::entries || relay_.add_known_entries(from, find_and_charge))
        return next;
    connections_.disconnect(from, Fault::block_too_large);
    return Relay::Next::nothing;
}

void BlockGossip::complete_block(wire::PeerId from, bool may_forward_block) {
    const auto* announced = relay_.find(from);
    if (announced == nullptr) return;
    const bool is_next = may_forward(announced->block.token);
    if (!is_next && announced->claim != Relay::Claim::valid) return;  // it waits for `head`
    auto complete = relay_.take_complete(from);
    if (!complete) return;
    if (pauses_.stops_downloads()) return sync_.want_parents(from);
    const auto targets =
        is_next && may_forward_block ? forward_targets(*complete) : std::vector<wire::PeerId>{};
    if (targets.empty()) return execute_block(std::move(*complete), false);
    const auto& block = complete->block;
    if (chain::merkle_root(block.entries) != block.token.header.entries_root)
        return connections_.disconnect(from, Fault::wrong_entries_root);
    outbox_.push_each(targets, wire::NewBlock{block.token.jws.token, complete->ids});
    for (auto& part : pack_entries(entries_to_forward(*complete)))
        outbox_.push_each(targets, wire::NewBlockEntries{std::move(part.tokens)});
    forwarded_ = std::move(complete);
}

std::vector<wire::PeerId> BlockGossip::forward_targets(const Relay::Announcement& complete) const {
    if (connections_.is_closed()) return {};  // the block may revoke one of them
    auto targets = connections_.push_targets(chain_.tip()->id());
    std::erase_if(targets, [&](wire::PeerId peer) {
        const auto* own = relay_.find(peer);
        return peer == complete.from || !connections_.peers().knows_new_block(peer) ||
               (own != nullptr && own->block.token.id == complete.block.token.id);
    });
    return targets;
}

void BlockGossip::on(const BlockForwarded&) {
    if (auto complete = std::exchange(forwarded_, std::nullopt))
        execute_block(std::move(*complete), true);
}

void BlockGossip::execute_block(Relay::Announcement complete, bool matches_root) {
    const auto miner = complete.block.token.jws.kid;
    const bool is_next = complete.block.token.header.prev == chain_.tip()->id();
    // Relay has found each entry by its id.  If an id occurs twice, its second entry can be empty.
    if (std::ranges::any_of(complete.block.entries, &std::string::empty)) complete.ids.clear();
    const auto added = updates_.add_block(
        std::move(complete.block), {.peer = complete.from, .hashed = {complete.ids, matches_root}});
    if (added) return;
    // Relay has checked the header and the size.  After the entries root, the miner is at fault.
    if (added.fault() == Fault::wrong_entries_root)
        return connections_.disconnect(complete.from, added.error());
    if (is_next && failed_miners_.add(chain_.tip()->state, miner, now_))
        outbox_.add(LogLine{"The miner with the key " + base::text(miner) +
                            " has signed a block that this node refuses. `jotchain "
                            "status` shows the reason."});
    if (complete.claim == Relay::Claim::valid && !chain::may_pass_later(added.fault()))
        connections_.disconnect(complete.from, added.error());
}

}  // namespace engine
