// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <utility>

#include "base/id.hpp"
#include "engine/engine.hpp"
#include "store/data_dir.hpp"

namespace store {

/// `votes.json`: the last vote of this node's witness.  It is on the disk before the vote is sent,
/// so that the witness does not contradict it after a crash.  While a witness replaces its key,
/// `previous_votes.json` has the last vote of the old one.
class VoteStore {
  public:
    static constexpr const char* kFile = "votes.json";
    static constexpr const char* kPreviousFile = "previous_votes.json";

    /// `key` is the key of the witness.  A file that belongs to another key or network is ignored.
    VoteStore(const DataDir& dir, const base::NetworkId& network, const base::KeyId& key,
              std::string file = kFile)
        : dir_{dir}, network_{network}, key_{key}, file_{std::move(file)} {}

    /// Returns nullopt if there is no file.  Throws std::runtime_error if it is damaged, so that
    /// the operator decides what to do.
    [[nodiscard]] std::optional<engine::VoteMemory> read() const;
    void write(const engine::VoteMemory& last_vote) const;
    /// Returns what `write` writes.  It fits into one sector of the disk.
    [[nodiscard]] std::string text(const engine::VoteMemory& last_vote) const;

  private:
    const DataDir& dir_;
    base::NetworkId network_;
    base::KeyId key_;
    std::string file_;
};

}  // namespace store
