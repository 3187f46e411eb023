// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/peer_requests.hpp"

#include "engine/peers/answers.hpp"
#include "engine/peers/gate.hpp"
#include "engine/peers/history_answers.hpp"

namespace engine {

void PeerRequests::receive(wire::PeerId from, const wire::GetHeaders& message) {
    auto& work = outbox_.work();
    outbox_.send(from, answer(resolve_locator(message, chain_, work), chain_, work));
}

void PeerRequests::receive(wire::PeerId from, const wire::GetBlocks& message) {
    outbox_.send(from, answer(message, chain_, outbox_.work()));
}

void PeerRequests::receive(wire::PeerId from, const wire::GetSnapshot& message) {
    auto answer = snapshot_offers_.answer(message, *chain_.tip());
    if (answer.was_computed) ++outbox_.work().snapshot_offers;
    outbox_.send(from, std::move(answer.part));
}

void PeerRequests::receive(wire::PeerId from, const wire::GetOldIds& message) {
    const auto& tip = *chain_.tip();
    const auto offers = files_.offers_for({message.first.value - 1}, tip.params());
    outbox_.send(from, wire::HistoryMessage{answer(message, tip, offers, outbox_.work())});
}

void PeerRequests::receive(wire::PeerId from, const wire::GetOldBlocks& message) {
    outbox_.send(from, wire::HistoryMessage{answer(message, *chain_.tip(), outbox_.work())});
}

}  // namespace engine
