// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/result.hpp"

namespace engine {

/// A rule that a peer has broken.  The engine decides what follows.
struct PeerFault {
    base::Refusal why;
    /// True if packet loss could explain the fault.  Then it is only counted.  False if no honest
    /// peer causes it.  Then the peer is disconnected.
    bool may_be_packet_loss = false;
};

}  // namespace engine
