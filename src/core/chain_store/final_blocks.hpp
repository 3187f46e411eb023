// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "chain_store/block_cache.hpp"
#include "chain_store/digest_file.hpp"
#include "chain_store/id_index.hpp"
#include "chain_store/segment_files.hpp"

namespace chain_store {

/// The saved blocks with their summaries and receipts, by height and by id.  One thread may write
/// while any thread calls the const functions.  They throw as those of chain::Archive do.
///
/// The caller decides what is committed: after `sync` it stores the height in a file of its own.
class FinalBlocks {
  public:
    /// Creates the files without a block.  See SnapshotStart for `earlier`.
    static void create(const StoreFolder& folder, const std::vector<chain::BlockSummary>& earlier);
    /// Drops the blocks above `committed`, which is below `first` if there is no block yet.
    FinalBlocks(const StoreFolder& folder, base::Height first, base::Height committed);

    /// Adds the next block.  `digests` is the result of DigestIndex::encode_last_block.
    void append(const chain::ExecutedBlock& block, std::string_view digests);
    void sync();
    /// Lets readers see the blocks up to this height.
    void commit(base::Height height);
    void drop_uncommitted();
    /// Moves the committed segments that are complete to `segments/`.
    void publish_segments();
    bool replace_segment(const chain::Segment& segment, const std::string& downloaded_path);
    /// Returns true if the part was the last of a round.  The next call continues behind damage.
    bool check_next_part();

    [[nodiscard]] base::Height first_height() const { return first_; }
    [[nodiscard]] base::Height last_height() const { return {last_}; }
    [[nodiscard]] std::optional<base::Height> find(const base::BlockId& id) const;
    [[nodiscard]] base::BlockId id(base::Height height) const;
    [[nodiscard]] chain::BlockSummary summary(base::Height height) const;
    [[nodiscard]] std::string text(base::Height height) const { return text_of(row_at(height)); }
    [[nodiscard]] chain::ExecutedBlock block(base::Height height) const;
    /// These return the members of the last block's ValidBlock.  Only the writer may call them.
    [[nodiscard]] chain::RecentEntries read_recent_entries() const;
    [[nodiscard]] ledger::DigestIndex digests() const { return digests_.committed(); }

  private:
    /// A record of the file `index`.
    struct Row {
        base::BlockId id;
        base::Height height;
        std::int64_t segment = 0;
        std::int64_t next_segment = 0;  // of the next block
        FileRange text;                 // in the segment
        FileRange summary;              // in `receipts`
        FileRange results;              // in `receipts`
        // Each of the two is packed with DEFLATE if its range is shorter than this.
        std::uint32_t unpacked_results = 0;
        std::uint32_t unpacked_summary = 0;  // 0 in format 5
        FileRange digests;                   // in `digests`
    };
    static constexpr std::uint64_t kRowStride = sizeof(Row) + sizeof(ledger::Checksum);

    [[nodiscard]] std::uint64_t count() const;
    [[nodiscard]] Row read_row(std::uint64_t position) const;
    [[nodiscard]] Row row_at(base::Height height) const;
    /// Returns an empty row if there is no block.
    [[nodiscard]] Row last_row() const { return count() == 0 ? Row{} : read_row(count() - 1); }
    /// Returns the summary against which the block at this height is packed.
    [[nodiscard]] std::string read_dictionary(base::Height height) const;
    FileRange append_packed(std::string_view bytes, std::string_view dictionary, bool packs);
    [[nodiscard]] std::string unpack(const FileRange& range, std::size_t unpacked_bytes,
                                     base::Height height) const;
    [[nodiscard]] std::string text_of(const Row& row) const;
    [[nodiscard]] chain::BlockBody results_of(const Row& row) const;
    [[nodiscard]] std::optional<chain::Segment> complete_segment(std::int64_t number) const;
    [[nodiscard]] std::vector<chain::BlockSummary> read_earlier() const;
    [[noreturn]] void throw_damaged_text(std::int64_t segment) const;
    void extend_ids();

    const StoreFolder folder_;
    const base::Height first_;
    const std::vector<chain::BlockSummary> earlier_;
    std::atomic<std::int64_t> last_;
    DerivedFile index_;
    DerivedFile receipts_;
    DigestFile digests_;
    IdIndex ids_;
    SegmentFiles segments_;
    mutable BlockCache cache_;
    std::uint64_t next_to_check_ = 0;
};

}  // namespace chain_store
