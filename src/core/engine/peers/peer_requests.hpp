// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <utility>

#include "engine/handler.hpp"
#include "engine/peers/snapshot_offers.hpp"
#include "engine/sync/files.hpp"

namespace engine {

/// Answers the peers that ask for headers, blocks or a snapshot.
class PeerRequests : public Handler {
  public:
    PeerRequests(const Context& context, const Files& files) : Handler{context}, files_{files} {}

    void receive(wire::PeerId from, const wire::GetHeaders& message);
    void receive(wire::PeerId from, const wire::GetBlocks& message);
    void receive(wire::PeerId from, const wire::GetSnapshot& message);
    void receive(wire::PeerId from, const wire::GetOldIds& message);
    void receive(wire::PeerId from, const wire::GetOldBlocks& message);
    void on(SnapshotsShared event) { snapshot_offers_.set_files(std::move(event.files)); }

  private:
    const Files& files_;
    SnapshotOffers snapshot_offers_;
};

}  // namespace engine
