// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "chain/chain.hpp"
#include "engine/event.hpp"

namespace engine {

/// The longest file that nodes offer each other.
std::int64_t file_bytes_max(const ledger::Params& params);

/// The files of blocks that this node seeds: segments, and `blocks.txt` if the operator exported
/// one.
///
/// The name of a segment promises one exact file, because the chain will name its torrent.  The
/// store writes that file while it saves the blocks.  Until then, this node may seed a file of
/// another branch that it found on its disk.
class Files {
  public:
    Files() = default;
    /// The segments that are finished at `saved` are not new.
    explicit Files(const chain::BlockSummary& saved);

    /// Replaces the file with the same name.
    void add(const wire::FileOffer& file, std::int64_t bytes);
    /// Returns true if the node keeps a downloaded file.  It must replace neither a segment, which
    /// only the store writes, nor a `blocks.txt` that the operator has exported.
    [[nodiscard]] bool wants_download(const wire::FileOffer& file) const;

    struct NewSegment {
        wire::FileOffer file;
        std::optional<base::TorrentId> replaced;  // the file of another branch, to be removed
    };
    /// Returns the segments that are finished at the block `saved` and not seeded yet.
    std::vector<NewSegment> take_saved_segments(const chain::ValidBlock& saved);

    /// The files that a peer at this height is offered, at most wire::kFilesMax.
    [[nodiscard]] std::vector<wire::FileOffer> offers_for(base::Height height,
                                                          const ledger::Params& params) const;
    /// All that `status` shows: these, and an exported file that is too long for other nodes.
    [[nodiscard]] std::vector<wire::FileOffer> list(const chain::ValidBlock& tip) const;

  private:
    struct ExportedFile {
        wire::FileOffer file;
        std::int64_t bytes = 0;
    };
    std::optional<ExportedFile> exported_;              // blocks.txt
    std::map<std::int64_t, wire::FileOffer> segments_;  // by number
    std::int64_t next_segment_ = 0;                     // the next one that will be saved
};

wire::FileOffer offer_of(const chain::Segment& segment);
/// The number of the first segment among these files, or -1.
std::int64_t first_segment(const std::vector<wire::FileOffer>& files);

/// Checks a file of blocks while it is read.  Each block must be the child of the one before.  A
/// file with the name of a segment must be exactly that segment of the chain to which its blocks
/// belong.
class FileCheck {
  public:
    /// The next block of the file is in the chain.
    void add(const chain::BlockSummary& block);
    /// The next block of the file lies before the snapshot from which the node has started.
    void skip() { is_complete_ = false; }
    /// Returns false if a part of the check was impossible.  Then the node must not seed the file.
    [[nodiscard]] bool is_complete() const { return is_complete_; }
    void fail(base::Refusal why) { fault_ = std::move(why); }
    [[nodiscard]] bool has_failed() const { return fault_.has_value(); }
    /// Returns the file as this node can offer it.  Call it after the last block.
    [[nodiscard]] base::RuleResult<wire::FileOffer> finish(const FileEnd& end) const;

  private:
    std::optional<base::Height> first_;
    ledger::Checkpoint last_;
    chain::SegmentPosition position_;  // of the last block
    bool is_complete_ = true;
    std::optional<base::Refusal> fault_;
};

}  // namespace engine
