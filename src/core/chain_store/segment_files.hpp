// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "chain_store/derived_file.hpp"

namespace chain_store {

/// The texts of the saved blocks.  A segment grows in `state/`.  It moves to `segments/` after its
/// last block is committed, so a file there is always complete.  Only the growing file stays open.
/// One thread may write while any thread reads.
class SegmentFiles {
  public:
    explicit SegmentFiles(StoreFolder folder) : folder_{std::move(folder)} {}

    /// Continues behind the first `bytes` of this segment, and removes later texts from `state/`.
    void continue_at(std::int64_t number, std::uint64_t bytes);
    /// Returns the number of the segment to which the next block belongs.
    [[nodiscard]] std::int64_t growing_number() const { return number_; }
    FileRange append(std::string_view text, bool is_last);
    void sync();
    [[nodiscard]] std::int64_t first_unpublished() const { return first_unpublished_; }
    /// Moves the segment `first_unpublished` to `segments/`.  It checks the whole file first,
    /// because `blocks.log` will drop the other copy of these blocks.
    void publish_next(const base::TorrentId& id);
    /// See ChainStore::replace_segment.
    bool replace(const chain::Segment& segment, const std::string& downloaded_path);

    /// Returns nullopt if the text is damaged or missing.
    [[nodiscard]] std::optional<std::string> read(std::int64_t number,
                                                  const FileRange& range) const;
    [[nodiscard]] std::string growing_path(std::int64_t number) const {
        return folder_.derived(base::segment_name(number));
    }

  private:
    void publish(std::int64_t number, const base::TorrentId& id);
    [[nodiscard]] std::optional<base::TorrentId> torrent_of(const std::string& path,
                                                            std::int64_t number) const;

    StoreFolder folder_;
    std::int64_t number_ = 0;
    std::int64_t first_unpublished_ = 0;
    std::optional<DerivedFile> growing_;
};

}  // namespace chain_store
