// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "engine/consensus/chain_updates.hpp"
#include "engine/peers/connections.hpp"
#include "engine/sync/sync.hpp"

namespace engine {

/// Sends the requests for headers and blocks that Sync wants, and handles the answers.
class Downloads : public Handler {
  public:
    Downloads(const Context& context, Connections& connections, ChainUpdates& updates, Sync& sync)
        : Handler{context}, connections_{connections}, updates_{updates}, sync_{sync} {}

    void receive(wire::PeerId from, const wire::Headers& message);
    void receive(wire::PeerId from, wire::Blocks message);
    void tick() { sync_.check_speed(now_); }
    void describe(View& view) const { view.conflicts = sync_.conflicts(); }

    // Call these two after each event, in this order.  The next request depends on whether the
    // blocks were valid.
    void add_downloaded_blocks();
    void send_requests();

  private:
    Connections& connections_;
    ChainUpdates& updates_;
    Sync& sync_;
};

}  // namespace engine
