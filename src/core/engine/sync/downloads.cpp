// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/downloads.hpp"

#include <utility>

#include "engine/sync/files.hpp"

namespace engine {

void Downloads::receive(wire::PeerId from, const wire::Headers& message) {
    auto result = sync_.receive_headers(from, message, chain_, clock_now(), cache_);
    if (result.way_to_pin) outbox_.add(PinFork{*result.way_to_pin});
    if (result.refusal) outbox_.remember_refusal(*result.refusal, "headers");
    if (result.fault) connections_.punish(from, std::move(*result.fault));
}

void Downloads::receive(wire::PeerId from, wire::Blocks message) {
    if (auto fault = sync_.receive_blocks(from, std::move(message)))
        connections_.punish(from, std::move(*fault));
}

void Downloads::add_downloaded_blocks() {
    if (pauses_.stops_downloads()) return;
    while (auto next = sync_.take_block(chain_)) {
        const auto id = next->block.token.id;
        const auto old_tip = chain_.tip();
        const auto added = updates_.add_block(std::move(next->block),
                                              {.peer = next->from, .announce = sync_.is_last(id)});
        if (!added) {
            if (!chain::may_pass_later(added.fault()))
                connections_.disconnect(next->from, added.error());
            sync_.block_refused(id, next->from, added.fault());
            continue;
        }
        if (chain_.tip() != old_tip) sync_.tip_advanced(next->from, now_);
        connections_.clear_faults(next->from);
    }
}

void Downloads::send_requests() {
    if (pauses_.stops_downloads()) return;
    for (const auto peer : sync_.take_due_peers()) {
        const auto* hello = connections_.peers().hello(peer);
        if (hello == nullptr) continue;
        if (connections_.is_closed() && connections_.wallets().is_revoked(peer)) continue;
        auto step = sync_.next_step(peer, *hello, chain_, now_);
        if (const auto* message = std::get_if<wire::Message>(&step))
            outbox_.send_to_stranger(peer, *message);  // Sync knows who is a member
        if (const auto* file = std::get_if<wire::FileOffer>(&step))
            outbox_.add(DownloadFile{*file, peer, file_bytes_max(chain_.tip()->params())});
        if (auto* fault = std::get_if<PeerFault>(&step))
            connections_.punish(peer, std::move(*fault));
    }
}

}  // namespace engine
