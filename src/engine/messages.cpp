// SPDX-License-Identifier: Apache-2.0
// What peers say, and what follows for them.  New transactions and new blocks are in
// gossip_entries.cpp and gossip_blocks.cpp.
//
// A peer that sends something that no honest node sends is disconnected.  Some faults can happen to
// an honest node: a parent that we lack, a different clock, a transaction that another block has
// used up. They have no consequences.  Faults that packet loss could explain are counted.
#include <algorithm>
#include <span>
#include <utility>

#include "engine/answers.hpp"
#include "engine/engine.hpp"
#include "engine/history_answers.hpp"
#include "ledger/protocol_version.hpp"
#include "private_data/exchange.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

void Engine::on(const PeerUp& event) {
    peers_.add(event.peer, now_);
    peers_.set_handshake(event.peer, event.tls_key, event.knows_new_block);
    sync_.add_peer(event.peer);
    relay_.remove_peer(event.peer);
    wallets_.add_peer(event.peer, event.tls_key);
    if (!link_token_.empty()) send(event.peer, wire::Identity{link_token_});
    send_hello(event.peer);
}

void Engine::on(const PeerDown& event) {
    peers_.remove(event.peer);
    wallets_.remove_peer(event.peer);
    sync_.remove_peer(event.peer);
    relay_.remove_peer(event.peer);
}

void Engine::on(LinkSigned event) {
    link_token_ = std::move(event.token);
    for (const auto peer : peers_.all()) send(peer, wire::Identity{link_token_});
    if (exchange_ == nullptr) return;
    exchange_->set_token(std::move(event.reader_token));
    if (!pauses_.has(Pause::unvalidated_history)) perform(exchange_->tick(private_situation()));
}

void Engine::on(const wire::MessageProgress& event) {
    if (!peers_.contains(event.peer)) return;
    sync_.receive_progress(event.peer, event.bytes, now_);
    relay_.receive_progress(event.peer, now_);
}

void Engine::on(const InvalidMessage& event) { disconnect(event.peer, Fault::bad_message); }

void Engine::on(PeerMessage event) {
    if (!peers_.contains(event.peer)) return;
    // `hello` must come first.  It may have been lost, but the peer sends it again.
    if (peers_.hello(event.peer) == nullptr &&
        !std::holds_alternative<wire::Hello>(event.message) &&
        !std::holds_alternative<wire::GetSnapshot>(event.message) &&
        !std::holds_alternative<wire::Identity>(event.message))
        return;
    std::visit([&](auto&& what) { on_message(event.peer, std::forward<decltype(what)>(what)); },
               std::move(event.message));
}

void Engine::disconnect(wire::PeerId peer, Refusal why) {
    // Under a protocol version that this program does not know, it cannot say who is right.
    const bool can_decide =
        ledger::supports_protocol(chain_.tip()->rules.version) || why.fault == Fault::wrong_chain;
    if (!can_decide) return remember_refusal(why, "message");
    if (!peers_.contains(peer)) return;
    on(PeerDown{peer});
    remember_refusal(why, "message");
    effects_.push_back(Disconnect{peer, std::move(why)});
}

void Engine::punish(wire::PeerId peer, PeerFault fault) {
    if (!fault.may_be_packet_loss || peers_.count_fault(peer))
        disconnect(peer, std::move(fault.why));
}

void Engine::on_message(wire::PeerId from, const wire::Identity& message) {
    const auto valid = wallets_.receive(from, message.token, chain_.genesis()->id());
    if (!valid) return disconnect(from, valid.error());
    update_wallet(from);
}

void Engine::on(SnapshotsShared event) { snapshot_offers_.set_files(std::move(event.files)); }

void Engine::on_message(wire::PeerId from, const wire::GetSnapshot& message) {
    auto answer = snapshot_offers_.answer(message, *chain_.tip());
    if (answer.was_computed) ++work_.snapshot_offers;
    send(from, std::move(answer.part));
}

/// A newcomer asks before its engine starts, so this answer has come too late.
void Engine::on_message(wire::PeerId, const wire::SnapshotPart&) {}

void Engine::update_wallet(wire::PeerId peer) {
    const auto has_changed = wallets_.update(peer, chain_.tip()->state, now_, cache_);
    if (!has_changed) return disconnect(peer, has_changed.fault());
    if (!*has_changed) return;
    const auto wallet = wallets_.wallet_of(peer);
    sync_.set_member(peer, wallet.has_value());
    effects_.push_back(SetPeerWallet{peer, wallet});
    // A replayed token of ours does not get here.  It names a TLS key that the peer does not have,
    // and the swarm closes a connection that leads back to this process.
    if (!wallet || wallets_.key_of(peer) != wallet_key_) return;
    pauses_.set(Pause::second_copy, true);
    effects_.push_back(StoreSecondCopy{peer});
}

void Engine::describe_peers(View& view) const {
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
    // Nobody has proved these heights.  A chain that continues ours has at most one block per
    // second.
    const auto& tip = *chain_.tip();
    const auto seconds = now_.seconds + tip.params().future_seconds_max - tip.header().iat.seconds;
    const base::Height possible{tip.height().value + std::max<std::int64_t>(seconds, 0)};
    view.best_peer_height = std::min(view.members.empty() ? of_strangers : of_members, possible);
}

void Engine::send(wire::PeerId peer, const wire::Message& message) {
    effects_.push_back(SendMessage{peer, wire::encode(message)});
}

void Engine::send_each(const std::vector<wire::PeerId>& peers, const wire::Message& message) {
    if (peers.empty()) return;
    auto bytes = wire::encode(message);
    for (std::size_t i = 0; i + 1 < peers.size(); ++i)
        effects_.push_back(SendMessage{peers[i], bytes});
    effects_.push_back(SendMessage{peers.back(), std::move(bytes)});
}

void Engine::push_each(const std::vector<wire::PeerId>& peers, const wire::Message& message) {
    send_each(peers, message);
    for (auto& effect : std::span{effects_}.last(peers.size()))
        std::get<SendMessage>(effect).is_push = true;
}

void Engine::send_all(const wire::Message& message, std::optional<wire::PeerId> except) {
    auto peers = peers_.ready();
    if (except) std::erase(peers, *except);
    send_each(peers, message);
}

void Engine::send_ids(std::vector<base::EntryId> ids, std::optional<wire::PeerId> except) {
    if (!ids.empty()) send_all(wire::Inv{std::move(ids)}, except);
}

void Engine::send_hello(wire::PeerId peer) {
    const auto& tip = *chain_.tip();
    const auto* hello = peers_.hello(peer);
    auto files = files_.offers_for(hello != nullptr ? hello->height : tip.height(), tip.params());
    peers_.hello_sent(peer, first_segment(files), now_);
    send(peer,
         wire::Hello{chain_.genesis()->id(), tip.height(), tip.work(), tip.id(),
                     chain_.justified()->height(), chain_.final()->height(), std::move(files)});
}

void Engine::on_message(wire::PeerId from, wire::Hello message) {
    if (message.network != chain_.genesis()->id()) return disconnect(from, Fault::wrong_chain);
    const auto height = message.height;
    peers_.set_hello(from, std::move(message));
    // A peer that lacks many blocks needs other segments than the newest.
    const auto offers = files_.offers_for(height, chain_.tip()->params());
    if (first_segment(offers) != peers_.offered_segment(from)) send_hello(from);
    // Again after some time, because an announcement may have been lost.
    if (peers_.take_list_turn(from, now_))
        if (auto list = list_entries(pool_, chain_); !list.ids.empty()) send(from, list);
    sync_.consider(from);
}

base::RuleResult<void> Engine::add_block_of_peer(chain::Block block, wire::PeerId from,
                                                 bool announce) {
    const auto added = add_block(std::move(block), {.peer = from, .announce = announce});
    if (added) return {};
    if (!chain::may_pass_later(added.fault())) disconnect(from, added.error());
    return added.error();
}

void Engine::on_message(wire::PeerId from, const wire::GetHeaders& message) {
    send(from, answer(message, chain_, work_));
}

void Engine::on_message(wire::PeerId from, const wire::GetBlocks& message) {
    send(from, answer(message, chain_, work_));
}

void Engine::on_message(wire::PeerId from, const wire::Headers& message) {
    auto result = sync_.receive_headers(from, message, chain_, now_, cache_);
    if (result.refusal) remember_refusal(*result.refusal, "headers");
    if (result.fault) punish(from, std::move(*result.fault));
}

void Engine::on_message(wire::PeerId from, wire::Blocks message) {
    if (auto fault = sync_.receive_blocks(from, std::move(message)))
        punish(from, std::move(*fault));
}

void Engine::on_message(wire::PeerId from, const wire::PrivateMessage& message) {
    const bool brings_values = std::holds_alternative<wire::PutPrivate>(message) ||
                               std::holds_alternative<wire::PrivateItems>(message);
    if (brings_values && pauses_.has(Pause::low_disk)) return;  // the node asks for them later
    if (exchange_ && wallets_.wallet_of(from))
        perform(exchange_->receive(from, message, private_situation()));
}

void Engine::on_message(wire::PeerId from, wire::HistoryMessage message) {
    const auto& tip = *chain_.tip();
    if (const auto* ids = std::get_if<wire::GetOldIds>(&message)) {
        const auto offers = files_.offers_for({ids->first.value - 1}, tip.params());
        return send(from, wire::HistoryMessage{answer(*ids, tip, offers, work_)});
    }
    if (const auto* blocks = std::get_if<wire::GetOldBlocks>(&message))
        return send(from, wire::HistoryMessage{answer(*blocks, tip, work_)});
    effects_.push_back(ForwardHistory{from, std::move(message)});
}

private_data::Situation Engine::private_situation() {
    const auto find_pending = [this](const base::EntryId& id) {
        const auto* pending = pool_.find(id);
        return pending ? &pending->digests : nullptr;
    };
    private_data::Situation result{chain_.tip(), chain_.final(), now_, cache_, {}, find_pending};
    for (const auto peer : peers_.ready()) {
        if (!wallets_.wallet_of(peer)) continue;
        // If `disconnect` has kept a peer with a forged token, the key is not that of the wallet.
        auto wallet = cache_.wallets.find_by_key(result.tip->state, wallets_.key_of(peer));
        if (wallet && wallet->id == wallets_.wallet_of(peer))
            result.members[peer] = {std::move(wallet),
                                    peers_.hello(peer)->head == result.tip->id()};
    }
    return result;
}

void Engine::perform(private_data::Output output) {
    // What these cost, as a number of signatures.
    constexpr std::int64_t kKeyAgreement = 4;
    constexpr std::int64_t kWrite = 25;
    work_.signatures +=
        kKeyAgreement * output.key_agreements + (output.writes.empty() ? 0 : kWrite);
    if (!output.writes.empty()) effects_.push_back(StorePrivate{std::move(output.writes)});
    if (output.deleted_values > 0)
        log("deleted private values: " + std::to_string(output.deleted_values));
    for (const auto& [peer, message] : output.messages) send(peer, message);
    for (const auto& [ticket, id, is_saved] : output.answers)
        replies_.push_back(
            Reply{ticket, Acceptance{id, describe_clock_error(clock_.error()), is_saved}});
}

void Engine::add_downloaded_blocks() {
    if (pauses_.stops_downloads()) return;
    while (auto next = sync_.take_block(chain_)) {
        const auto id = next->block.token.id;
        const auto old_tip = chain_.tip();
        const auto added = add_block_of_peer(std::move(next->block), next->from, sync_.is_last(id));
        if (!added) {
            sync_.block_refused(id, next->from, added.fault());
            continue;
        }
        if (chain_.tip() != old_tip) sync_.tip_advanced(next->from, now_);
        peers_.clear_faults(next->from);
    }
}

void Engine::continue_sync() {
    if (pauses_.stops_downloads()) return;
    for (const auto peer : sync_.take_due_peers()) {
        const auto* hello = peers_.hello(peer);
        if (hello == nullptr) continue;
        auto step = sync_.next_step(peer, *hello, chain_, now_);
        if (const auto* message = std::get_if<wire::Message>(&step)) send(peer, *message);
        if (const auto* file = std::get_if<wire::FileOffer>(&step))
            effects_.push_back(DownloadFile{*file, peer, file_bytes_max(chain_.tip()->params())});
        if (auto* fault = std::get_if<PeerFault>(&step)) punish(peer, std::move(*fault));
    }
}

}  // namespace engine
