// SPDX-License-Identifier: Apache-2.0
// Segments: files with the old blocks of a chain.
//
// All nodes divide the chain into the same files, because the end of a file depends only on the
// blocks.  Nodes can therefore download them by torrent from each other.  When the last block of a
// file is final, the next block names the info-hash of the file.
//
// A file is hashed in steps of about 1 MiB, so that its last block takes no longer than others.
// Keeping an incomplete hash tree with every block would need more space than small blocks.  After
// a start, the first step reads the saved blocks of the file.
#include "chain/segment.hpp"

#include "base/assert.hpp"
#include "base/torrent.hpp"
#include "chain/valid_block.hpp"

namespace chain {

struct HashedBlocks {
    base::Height next;  // the first block that `hasher` lacks
    base::TorrentHasher hasher = {};
};

namespace {

constexpr std::int64_t kHashStepBytes = 1 << 20;

std::int64_t bytes_of(const Block& block) {
    auto bytes = block.token.jws.token.size() + 1;
    for (const auto& entry : block.entries) bytes += entry.size() + 1;
    return static_cast<std::int64_t>(bytes);
}

HashedBlocks hash_up_to(const Block& block, const ValidBlock* parent,
                        const SegmentPosition& position) {
    auto [next, hasher] = position.hashed ? *position.hashed : HashedBlocks{position.first};
    for (; next < block.token.header.height; next = next.next()) hasher.add(parent->text_at(next));
    hasher.add(block_text(block));
    return {next.next(), std::move(hasher)};
}

/// A leader can add many blocks per second, but must not make segments end sooner by that.  The
/// condition on the time always holds in protocol version 1.
bool has_enough_blocks(const Header& last, base::Height first, const ValidBlock* parent,
                       std::int64_t blocks) {
    if (last.height.value - first.value + 1 < blocks) return false;
    return blocks == 1 ||
           last.iat.seconds - parent->summary_at(first).header().iat.seconds + 1 >= blocks;
}

}  // namespace

SegmentPosition segment_position(const Block& block, const ValidBlock* parent,
                                 const ledger::Params& params) {
    const auto height = block.token.header.height;
    SegmentPosition position;
    if (parent != nullptr) position = parent->segments;
    if (!position.is_known) return position;
    if (position.complete_id)
        position = {position.number + 1, height, 0, position.named, std::nullopt};
    const auto steps_before = position.bytes / kHashStepBytes;
    position.bytes += bytes_of(block);
    if (block.token.header.segment) ++position.named;
    if (position.bytes >= params.segment_bytes_max ||
        has_enough_blocks(block.token.header, position.first, parent, params.segment_blocks_max))
        position.complete_id =
            hash_up_to(block, parent, position).hasher.id(segment_name(position.number));
    else if (position.bytes / kHashStepBytes > steps_before)
        position.hashed = std::make_shared<HashedBlocks>(hash_up_to(block, parent, position));
    return position;
}

std::optional<Segment> find_segment(const ValidBlock& tip, std::int64_t number) {
    const auto& newest = tip.segments;
    if (!newest.is_known) return std::nullopt;
    if (number < 0 || newest.number < number || (newest.number == number && !newest.complete_id))
        return std::nullopt;
    // Binary search for the last block of the segment.
    std::int64_t low = 0;
    std::int64_t high = tip.height().value;
    if (number + 1 >= newest.number)  // the usual case
        low = high = number == newest.number ? high : newest.first.value - 1;
    while (low < high) {
        const auto middle = low + ((high - low + 1) / 2);
        if (tip.summary_at({middle}).segments.number <= number)
            low = middle;
        else
            high = middle - 1;
    }
    const auto last = tip.summary_at({low});
    JOT_ASSERT(last.segments.number == number && last.segments.complete_id.has_value());
    return Segment{number, last.segments.first, last.height(), *last.segments.complete_id};
}

std::optional<Segment> due_segment(const ValidBlock& parent) {
    const auto segment = find_segment(parent, parent.segments.named);
    return segment && segment->last <= parent.finality.final ? segment : std::nullopt;
}

std::string segment_text(const ValidBlock& tip, const Segment& segment) {
    std::string text;
    for (auto height = segment.first; height <= segment.last; height = height.next())
        text += tip.text_at(height);
    return text;
}

}  // namespace chain
