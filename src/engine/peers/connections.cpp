// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/connections.hpp"

#include <algorithm>
#include <utility>

#include "ledger/protocol_version.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

void Connections::on(const PeerUp& event) {
    peers_.add(event.peer, now_);
    peers_.set_handshake(event.peer, event.tls_key, event.knows_new_block);
    sync_.add_peer(event.peer);
    relay_.remove_peer(event.peer);
    wallets_.add_peer(event.peer, event.tls_key);
    if (!link_token_.empty()) outbox_.send(event.peer, wire::Identity{link_token_});
    send_hello(event.peer);
}

void Connections::on(const PeerDown& event) {
    peers_.remove(event.peer);
    wallets_.remove_peer(event.peer);
    sync_.remove_peer(event.peer);
    relay_.remove_peer(event.peer);
}

void Connections::on(const wire::MessageProgress& event) {
    if (!peers_.contains(event.peer)) return;
    sync_.receive_progress(event.peer, event.bytes, now_);
    relay_.receive_progress(event.peer, now_);
}

void Connections::set_link_token(std::string token) {
    link_token_ = std::move(token);
    for (const auto peer : peers_.all()) outbox_.send(peer, wire::Identity{link_token_});
}

bool Connections::accepts(const PeerMessage& event) const {
    if (!peers_.contains(event.peer)) return false;
    // `hello` must come first.  It may have been lost, but the peer sends it again.
    return peers_.hello(event.peer) != nullptr ||
           std::holds_alternative<wire::Hello>(event.message) ||
           std::holds_alternative<wire::GetSnapshot>(event.message) ||
           std::holds_alternative<wire::Identity>(event.message);
}

void Connections::receive(wire::PeerId from, const wire::Identity& message) {
    const auto valid = wallets_.receive(from, message.token, chain_.genesis()->id());
    if (!valid) return disconnect(from, valid.error());
    update_wallet(from);
}

bool Connections::receive(wire::PeerId from, wire::Hello message) {
    if (message.network != chain_.genesis()->id()) {
        disconnect(from, Fault::wrong_chain);
        return false;
    }
    const auto height = message.height;
    peers_.set_hello(from, std::move(message));
    // A peer that lacks many blocks needs older segments first.
    const auto offers = files_.offers_for(height, chain_.tip()->params());
    if (first_segment(offers) != peers_.offered_segment(from)) send_hello(from);
    sync_.consider(from);
    // The list is sent again after some time, because an announcement may have been lost.
    return peers_.take_list_turn(from, now_);
}

void Connections::update_wallets() {
    for (const auto peer : peers_.all()) update_wallet(peer);
}

void Connections::update_wallet(wire::PeerId peer) {
    const auto has_changed = wallets_.update(peer, chain_.tip()->state, clock_now(), cache_);
    if (!has_changed) return disconnect(peer, has_changed.fault());
    if (!*has_changed) return;
    const auto wallet = wallets_.wallet_of(peer);
    sync_.set_member(peer, wallet.has_value());
    outbox_.add(SetPeerWallet{peer, wallet});
    // A replayed token of ours does not get here.  It names a TLS key that the peer does not have,
    // and the swarm closes a connection that leads back to this process.
    if (!wallet || wallets_.key_of(peer) != wallet_key_) return;
    pauses_.set(Pause::second_copy, true);
    outbox_.add(StoreSecondCopy{peer});
}

void Connections::check_deadlines() {
    std::vector<wire::PeerId> late;
    std::vector<wire::PeerId> silent;
    for (const auto peer : peers_.all()) {
        if (peers_.is_silent(peer, now_)) silent.push_back(peer);
        if (sync_.is_late(peer, now_))
            late.push_back(peer);
        else if (peers_.needs_new_hello(peer, now_))
            send_hello(peer);
        // The peer that announced the block may no longer have its entries, if its tip has changed.
        if (relay_.is_late(peer, now_)) {
            relay_.remove_peer(peer);
            sync_.want_headers(peer);
        }
    }
    for (const auto peer : silent)
        disconnect(peer, Refusal{Fault::bad_message, "the peer has not sent hello"});
    for (const auto peer : late) {
        sync_.stop(peer);
        punish(peer, {{Fault::bad_message, "the peer has not answered"}, true});
    }
}

void Connections::disconnect(wire::PeerId peer, Refusal why) {
    // Under a protocol version that this program does not know, it cannot say who is right.
    const bool can_decide =
        ledger::supports_protocol(chain_.tip()->rules.version) || why.fault == Fault::wrong_chain;
    if (!can_decide) return outbox_.remember_refusal(why, "message");
    if (!peers_.contains(peer)) return;
    on(PeerDown{peer});
    outbox_.remember_refusal(why, "message");
    outbox_.add(Disconnect{peer, std::move(why)});
}

void Connections::punish(wire::PeerId peer, PeerFault fault) {
    if (!fault.may_be_packet_loss || peers_.count_fault(peer))
        disconnect(peer, std::move(fault.why));
}

void Connections::send_hello(wire::PeerId peer) {
    const auto& tip = *chain_.tip();
    const auto* hello = peers_.hello(peer);
    auto files = files_.offers_for(hello != nullptr ? hello->height : tip.height(), tip.params());
    peers_.hello_sent(peer, first_segment(files), now_);
    outbox_.send(peer, wire::Hello{chain_.genesis()->id(), tip.height(), tip.work(), tip.id(),
                                   chain_.justified()->height(), chain_.final()->height(),
                                   std::move(files)});
}

void Connections::send_hello_to_all() {
    for (const auto peer : peers_.all()) send_hello(peer);
}

void Connections::send_all(const wire::Message& message, std::optional<wire::PeerId> except) {
    auto peers = peers_.ready();
    if (except) std::erase(peers, *except);
    outbox_.send_each(peers, message);
}

std::vector<wire::PeerId> Connections::relay_targets() const {
    const auto& tip = *chain_.tip();
    const auto is_leader = [&](auto peer) { return wallets_.wallet_of(peer) == tip.miner_wallet; };
    auto peers = peers_.ready();
    if (chain::is_follow_up(tip) && chain::allows_follow_up(tip) &&
        (wallet_key_ == tip.miner() || std::ranges::any_of(peers, is_leader)))
        std::erase_if(peers, [&](auto peer) { return is_member(peer) && !is_leader(peer); });
    return peers;
}

/// If every node passed on every vote, N witnesses would cause N^3 messages for each checkpoint.
/// But only the leader waits for the votes for a follow-up block.  Other members get them from the
/// witnesses, or with the next block.
void Connections::relay_votes(std::vector<base::EntryId> ids, std::optional<wire::PeerId> except) {
    if (ids.empty()) return;
    const auto& tip = *chain_.tip();
    const auto is_for_our_chain = [&](const base::EntryId& id) {
        const auto found = chain_.votes().find(id);
        return found == chain_.votes().end() ||
               tip.contains(*chain_.find(found->second.vote.target.id));
    };
    auto peers = std::ranges::all_of(ids, is_for_our_chain) ? relay_targets() : peers_.ready();
    if (except) std::erase(peers, *except);
    outbox_.send_each(peers, wire::Inv{std::move(ids)});
}

void Connections::send_own_vote(const std::string& token) {
    auto others = peers_.ready();
    if (chain::has_follow_ups(chain_.tip()->rules)) {
        // The leader waits for the vote, and a request would take another round trip.
        const auto strangers =
            std::ranges::stable_partition(others, [this](auto peer) { return is_member(peer); });
        outbox_.send_each({others.begin(), strangers.begin()}, wire::Entries{{token}});
        others.erase(others.begin(), strangers.begin());
    }
    outbox_.send_each(others, wire::Inv{{base::EntryId{base::sha256(token)}}});
}

/// A peer with another head could refuse a transaction that depends on our last block.  No budget
/// pays for pushed bytes, so only a few strangers get them.
std::vector<wire::PeerId> Connections::push_targets(const base::BlockId& head) const {
    std::vector<wire::PeerId> targets;
    std::int64_t strangers = 0;
    for (const auto peer : peers_.with_head(head))
        if (is_member(peer) || ++strangers <= wire::kPushedStrangers) targets.push_back(peer);
    return targets;
}

void Connections::describe(View& view) {
    base::Height of_members;
    base::Height of_strangers;
    for (const auto peer : peers_.ready()) {
        const auto& hello = *peers_.hello(peer);
        const auto wallet = wallets_.wallet_of(peer);
        ++view.ready_peers;
        if (wallet) view.members.emplace(peer, View::Member{*wallet, hello.head, hello.height});
        auto& best = wallet ? of_members : of_strangers;
        best = std::max(best, hello.height);
    }
    // Nobody has proved these heights.  A chain that continues ours has a limited number of blocks
    // per second.
    const auto& tip = *chain_.tip();
    const auto seconds =
        clock_now().seconds + tip.params().future_seconds_max - tip.header().iat.seconds;
    const auto blocks =
        chain::has_follow_ups(tip.rules) ? (seconds + 1) * chain::kBlocksPerSecondMax : seconds;
    const base::Height possible{tip.height().value + std::max<std::int64_t>(blocks, 0)};
    view.best_peer_height = std::min(view.members.empty() ? of_strangers : of_members, possible);
    view.peers_stuck_since =
        progress_.update(view.ready_peers > 0 ? std::optional{view.best_peer_height} : std::nullopt,
                         tip.height(), now_);
}

}  // namespace engine
