// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "base/id.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::int64_t kMetadataSeconds = 8;  // from the offer to the torrent's metadata
/// At least kStallBytes must arrive within kStallSeconds.
inline constexpr std::int64_t kStallSeconds = 20;
inline constexpr std::int64_t kStallBytes = 256 * 1024;
inline constexpr std::int64_t kFileWaitSeconds = 120;  // before peers are asked for the same blocks
/// The node waits one more second for each of these that have arrived.
inline constexpr std::int64_t kFileBytesPerSecond = 64 * 1024;
/// If a peer is ahead by at most this number of blocks, the node waits only kMetadataSeconds.
inline constexpr std::int64_t kNearBlocks = 32;

/// The file of blocks that this node downloads.
///
/// A malicious peer can offer a file that nobody has, or send it one byte at a time.  So a download
/// without progress is cancelled, and the node waits for the file only for a limited time before it
/// asks other peers for the blocks.
class FileDownload {
  public:
    FileDownload(wire::FileOffer offer, wire::PeerId from, base::Time now);

    [[nodiscard]] const wire::FileOffer& offer() const { return offer_; }
    [[nodiscard]] wire::PeerId from() const { return from_; }

    /// The metadata and `bytes` of the content have arrived.
    void bytes_arrived(std::int64_t bytes, base::Time now);
    /// The whole file has arrived, and the node has read one of its blocks.
    void block_read(base::Time now);
    /// The node has paused for a second.  That time does not count against the download.
    void extend_deadlines(base::Time now);

    /// Returns true if `block_read` has been called.
    [[nodiscard]] bool is_being_read() const { return is_being_read_; }
    /// Returns true if the download makes no progress and should be cancelled.
    [[nodiscard]] bool is_stuck(base::Time now) const;
    /// Returns true if the node should wait for this file instead of asking a peer at `peer_height`
    /// for blocks.
    [[nodiscard]] bool is_worth_waiting(base::Height own_height, base::Height peer_height,
                                        base::Time now) const;

  private:
    wire::FileOffer offer_;
    wire::PeerId from_;
    base::Time started_;
    std::int64_t bytes_ = -1;  // at the last progress; -1 until the metadata has arrived
    base::Time progress_at_;
    bool is_being_read_ = false;
};

}  // namespace engine
