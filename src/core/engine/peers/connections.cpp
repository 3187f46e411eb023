// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/connections.hpp"

#include <algorithm>
#include <utility>

#include "base/waits.hpp"
#include "chain/genesis.hpp"
#include "engine/peers/gate.hpp"
#include "ledger/protocol_version.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

constexpr std::int64_t kDepartureSeconds = 300;  // how long the view lists a peer that has left

}  // namespace

Connections::Connections(const Context& context, Sync& sync, Relay& relay, const Files& files,
                         std::optional<base::KeyId> wallet_key)
    : Handler{context},
      sync_{sync},
      relay_{relay},
      files_{files},
      is_closed_{chain::is_closed(*chain_.genesis())},
      wallet_key_{wallet_key} {
    if (!is_closed_) return;
    outbox_.close([this](wire::PeerId peer) { return !is_excluded(peer); });
    sync_.close();
    wallets_.close();
}

void Connections::on(const PeerUp& event) {
    peers_.add(event.peer, now_);
    peers_.set_handshake(event.peer, event.tls_key, event.knows_new_block, event.protocol_version);
    sync_.add_peer(event.peer);
    relay_.remove_peer(event.peer);
    wallets_.add_peer(event.peer, event.tls_key);
    if (!link_token_.empty()) outbox_.send_to_stranger(event.peer, wire::Identity{link_token_});
    if (!is_closed_) return send_hello(event.peer);
    // A blank `hello` says that the peer is not admitted, so it waits for the peer's `identity`.
    constexpr std::int64_t kIdentitySeconds = 3;
    peers_.hello_sent(event.peer, -1, {now_.seconds + kIdentitySeconds - kHelloIntervalSeconds});
}

void Connections::on(const PeerDown& event) {
    // The node may have dropped the peer already.
    if (const auto wallet =
            peers_.contains(event.peer) ? wallets_.wallet_of(event.peer) : std::nullopt)
        departures_[*wallet] = now_;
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
    for (const auto peer : peers_.all())
        outbox_.send_to_stranger(peer, wire::Identity{link_token_});
}

bool Connections::accepts(const PeerMessage& event) const {
    if (!peers_.contains(event.peer)) return false;
    if (is_excluded(event.peer) && !accepts_from_stranger(event.message)) return false;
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
    if (peers_.contains(from) && is_excluded(from)) send_hello(from);
}

bool Connections::receive(wire::PeerId from, wire::Hello message) {
    if (message.network != chain_.genesis()->id()) {
        disconnect(from, Fault::wrong_chain);
        return false;
    }
    const auto height = message.height;
    const auto* earlier = peers_.hello(from);
    const bool was_refused = is_closed_ && earlier != nullptr && is_blank(*earlier);
    const bool is_refused = is_closed_ && is_blank(message);
    if (const auto wallet = wallets_.wallet_of(from); is_closed_ && wallet &&
                                                      (earlier == nullptr || was_refused) &&
                                                      height > chain_.tip()->height())
        newer_chains_.add(*wallet, height, now_);
    peers_.set_hello(from, std::move(message));
    if (is_excluded(from)) {
        sync_.consider(from);
        return false;
    }
    // A peer that lacks many blocks needs older segments first.
    const auto offers = files_.offers_for(height, chain_.tip()->params());
    // One that took this node for a stranger until now has ignored its announcements.
    if (first_segment(offers) != peers_.offered_segment(from) || (was_refused && !is_refused))
        send_hello(from);
    sync_.consider(from);
    // The list is sent again after some time, because an announcement may have been lost.
    return !is_refused && peers_.take_list_turn(from, now_);
}

void Connections::update_wallets() {
    for (const auto peer : peers_.all()) update_wallet(peer);
}

void Connections::update_wallet(wire::PeerId peer) {
    auto has_changed = wallets_.update(peer, chain_.tip()->state, clock_now(), cache_);
    if (!has_changed && is_closed_) {  // to disconnect would confirm that the key is registered
        wallets_.remove_token(peer);
        has_changed = wallets_.update(peer, chain_.tip()->state, clock_now(), cache_);
    }
    if (!has_changed) return disconnect(peer, has_changed.fault());
    if (!*has_changed) return;
    const auto wallet = wallets_.wallet_of(peer);
    sync_.set_member(peer, wallet.has_value());
    outbox_.add(SetPeerWallet{peer, wallet});
    if (is_closed_) send_hello(peer);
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
    // Whether headers are a fault depends on our chain.  The budget of strangers limits the cost.
    if (is_excluded(peer)) return;
    if (!fault.may_be_packet_loss || peers_.count_fault(peer))
        disconnect(peer, std::move(fault.why));
}

bool Connections::holds_transactions() const {
    return is_closed_ && (sync_.is_catching_up(now_) ||
                          newer_chains_.has_claim_above(chain_.tip()->height(), now_));
}

void Connections::send_hello(wire::PeerId peer) {
    if (is_excluded(peer)) {
        peers_.hello_sent(peer, -1, now_);
        return outbox_.send_to_stranger(peer, blank_hello(chain_.genesis()->id()));
    }
    const auto& tip = *chain_.tip();
    const auto* hello = peers_.hello(peer);
    auto files = files_.offers_for(hello != nullptr ? hello->height : tip.height(), tip.params());
    peers_.hello_sent(peer, first_segment(files), now_);
    outbox_.send(peer, wire::Hello{chain_.genesis()->id(), tip.height(), tip.work(), tip.id(),
                                   chain_.justified()->height(), chain_.final()->height(),
                                   std::move(files)});
}

void Connections::send_hello_to_all() {
    for (const auto peer : peers_.all())
        if (!is_excluded(peer)) send_hello(peer);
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
        if (is_member(peer) || (!is_closed_ && ++strangers <= wire::kPushedStrangers))
            targets.push_back(peer);
    return targets;
}

void Connections::describe(View& view) {
    base::Height of_members;
    base::Height of_strangers;
    std::erase_if(departures_, [this](const auto& one) {
        return base::seconds_since(one.second, now_) > kDepartureSeconds;
    });
    view.departures = departures_;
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
