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
/// The name of a segment promises one exact file, because the chain will name its torrent.  Before
/// a segment is final, this node may seed the file of another branch under that name.
class Files {
  public:
    /// Replaces the file with the same name.
    void add(const wire::FileOffer& file, std::int64_t bytes);
    /// Returns true if a downloaded file must not replace the one with its name: a segment that is
    /// final or the same, or a `blocks.txt` that the operator has exported.
    [[nodiscard]] bool has_better_than(const wire::FileOffer& file) const;

    struct NewSegment {
        wire::FileOffer file;
        chain::ValidBlockPtr last;                // its last block
        std::optional<base::TorrentId> replaced;  // the file of another branch, to be removed
    };
    /// Returns the next segment that has become final and is not seeded yet.  Returns one at a
    /// time, because a segment is large.
    std::optional<NewSegment> take_final_segment(const chain::Chain& chain);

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
    std::int64_t next_segment_ = 0;                     // the next one that may become final
};

/// The number of the first segment among these files, or -1.
std::int64_t first_segment(const std::vector<wire::FileOffer>& files);

/// Checks a file of blocks while it is read.  Each block must be the child of the one before.  A
/// file with the name of a segment must be exactly that segment of the chain to which its blocks
/// belong.
class FileCheck {
  public:
    /// The next block of the file is in the chain.
    void add(chain::ValidBlockPtr block);
    void fail(base::Refusal why) { fault_ = std::move(why); }
    [[nodiscard]] bool has_failed() const { return fault_.has_value(); }
    /// Returns the file as this node can offer it.  Call it after the last block.
    [[nodiscard]] base::RuleResult<wire::FileOffer> finish(const FileEnd& end) const;

  private:
    std::optional<base::Height> first_;
    chain::ValidBlockPtr last_;
    std::optional<base::Refusal> fault_;
};

}  // namespace engine
