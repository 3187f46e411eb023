// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>

namespace engine {

/// A reason for which a node neither mines nor votes.  It goes on answering its peers.
enum class Pause {
    /// The node was restored from a backup, and asks its peers for its earlier votes.
    vote_recovery,
    /// The node also refuses submits and new blocks, and cancels the download of a file.
    low_disk,
    /// Too many final blocks wait to be saved.  The node also takes no blocks from peers.  The
    /// download of a file stays open, and the host should not read it meanwhile.
    saving_behind,
    /// The node has started from a snapshot, or it rebuilds its state.
    unvalidated_history,
    /// Another node has proved the wallet of this node, and no operator has resumed this one since.
    second_copy,
    /// See ClockGuard.  The node also refuses submits.
    clock_jump,
    /// The time of the last block is further ahead of the clock than the rules allow.
    clock_behind,
};

/// The reasons that apply now.  They begin and end independently.
class Pauses {
  public:
    void set(Pause reason, bool applies) {
        if (applies)
            reasons_.insert(reason);
        else
            reasons_.erase(reason);
    }
    [[nodiscard]] bool has(Pause reason) const { return reasons_.contains(reason); }
    [[nodiscard]] bool any() const { return !reasons_.empty(); }
    [[nodiscard]] bool stops_downloads() const {
        return has(Pause::low_disk) || has(Pause::saving_behind);
    }

  private:
    std::set<Pause> reasons_;
};

}  // namespace engine
