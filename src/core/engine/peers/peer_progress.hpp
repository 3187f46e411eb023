// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "base/id.hpp"

namespace engine {

/// Notices when no peer follows the chain of this node.  A peer that catches up changes its height.
/// A peer that refuses our blocks, for example because our clock is ahead, does not.
class PeerProgress {
  public:
    /// `best` is the greatest height of the peers, or nullopt without peers.  Returns the time
    /// since which it has been below `own` without a change.
    std::optional<base::Time> update(std::optional<base::Height> best, base::Height own,
                                     base::Time now) {
        if (best && *best >= own) best.reset();
        if (best != stuck_at_) since_ = now;
        stuck_at_ = best;
        return best ? std::optional{since_} : std::nullopt;
    }

  private:
    std::optional<base::Height> stuck_at_;
    base::Time since_;
};

}  // namespace engine
