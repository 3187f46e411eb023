// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/blocks_file.hpp"
#include "base/id.hpp"
#include "ledger/params.hpp"

namespace chain {

struct Block;
struct HashedBlocks;
struct ValidBlock;

/// A file with consecutive blocks of a chain.
struct Segment {
    std::int64_t number = 0;
    base::Height first;
    base::Height last;
    base::TorrentId id;  // v2 info-hash of its torrent
    bool operator==(const Segment&) const = default;
};

/// The position of a block in the segments of its chain.  It depends only on the blocks up to this
/// one.
struct SegmentPosition {
    std::int64_t number = 0;                     // of the segment that contains the block
    base::Height first;                          // first block of this segment
    std::int64_t bytes = 0;                      // of this segment up to the end of the block
    std::int64_t named = 0;                      // segments whose info-hash is in a block so far
    std::optional<base::TorrentId> complete_id;  // of the segment, if the block is its last
    /// False after a snapshot.  The validation of the history then checks the segments later.
    bool is_known = true;
    /// The first blocks of this segment, if they are hashed already.  It only saves time, and is
    /// not stored.
    std::shared_ptr<const HashedBlocks> hashed = {};
};

using base::segment_name;
using base::segment_number;

/// Returns the position of a block.  `parent` is null for block 0.  A segment ends with the block
/// that brings it to `segment_bytes_max` bytes or to `segment_blocks_max` blocks and as many
/// seconds.  This function can read earlier blocks of the segment, and then throws as the archive
/// does.
SegmentPosition segment_position(const Block& block, const ValidBlock* parent,
                                 const ledger::Params& params);

/// Returns the segment with this number in the chain that ends with `tip`.  Returns nullopt if it
/// is not complete.
std::optional<Segment> find_segment(const ValidBlock& tip, std::int64_t number);
/// Returns the segment whose info-hash the next block after `parent` must contain: the oldest one
/// without its info-hash in a block, if the last block of the segment is final in the state of
/// `parent`.
std::optional<Segment> due_segment(const ValidBlock& parent);
/// Returns the content of the file.  Requires: the segment belongs to the chain that ends with
/// `tip`.
std::string segment_text(const ValidBlock& tip, const Segment& segment);

}  // namespace chain
