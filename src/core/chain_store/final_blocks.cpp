// SPDX-License-Identifier: Apache-2.0
#include "chain_store/final_blocks.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "archive/deflate.hpp"
#include "base/assert.hpp"
#include "chain_store/block_encoding.hpp"

namespace chain_store {

namespace {

constexpr std::string_view kRowsName = "index";
constexpr std::string_view kReceiptsName = "receipts";
constexpr std::string_view kEarlierName = "earlier";

// A start reads this much, so that clients that have waited during a restart find their entries.
constexpr std::int64_t kRestoredBlocksMax = 1'024;
constexpr std::uint64_t kRestoredBytesMax = 4 << 20;

// Blocks that are close together have nearly the same keys, finality and history.  So the first
// summary of each group stays unpacked, and is the dictionary for the other blocks of the group.
constexpr std::int64_t kGroupBlocks = 64;

/// Packing takes much time for large results.  It then pays only for many private values, whose
/// digests make a record several times as large as others.
bool should_pack_results(const chain::ExecutedBlock& block, std::size_t bytes) {
    constexpr std::size_t kSmallResultsBytes = 8 << 10;
    constexpr std::size_t kPackedDigestsMin = 64;
    std::size_t digests = 0;
    for (const auto& receipt : block.receipts) digests += receipt.digests.size();
    return bytes <= kSmallResultsBytes || digests >= kPackedDigestsMin;
}

}  // namespace

void FinalBlocks::create(const StoreFolder& folder,
                         const std::vector<chain::BlockSummary>& earlier) {
    for (const auto name : {kRowsName, kReceiptsName, DigestFile::kName, IdIndex::kName})
        static_cast<void>(folder.disk.create(folder.derived(name)));
    // This also syncs the names of the other files.
    disk::replace_file(folder.disk, folder.derived(kEarlierName),
                       with_sum(encode_summaries(earlier)));
}

FinalBlocks::FinalBlocks(const StoreFolder& folder, base::Height first, base::Height committed)
    : folder_{folder},
      first_{first},
      earlier_{read_earlier()},
      last_{committed.value},
      index_{folder, kRowsName},
      receipts_{folder, kReceiptsName},
      digests_{folder},
      ids_{folder},
      segments_{folder} {
    drop_uncommitted();
    ids_.open(count());
    extend_ids();
    commit(committed);
}

void FinalBlocks::append(const chain::ExecutedBlock& block, std::string_view digests) {
    Row row;
    row.id = block.id();
    row.height = block.height();
    row.segment = segments_.growing_number();
    JOT_ASSERT(!block.segments.is_known || block.segments.number == row.segment);
    row.text = segments_.append(chain::block_text(block.content),
                                block.segments.is_known && block.segments.complete_id);
    row.next_segment = segments_.growing_number();
    const auto dictionary = read_dictionary(row.height);
    const auto summary = encode_summary(block);
    const auto results = encode_results(*block.body);
    JOT_ASSERT(std::in_range<std::uint32_t>(summary.size() + results.size()));
    row.unpacked_summary = static_cast<std::uint32_t>(summary.size());
    row.unpacked_results = static_cast<std::uint32_t>(results.size());
    row.summary = append_packed(summary, dictionary, !dictionary.empty());
    row.results = append_packed(results, dictionary, should_pack_results(block, results.size()));
    row.digests = digests_.append(digests);
    index_.append(with_sum(raw_bytes(row)));
}

std::string FinalBlocks::read_dictionary(base::Height height) const {
    const auto position = height.value - first_.value;
    if (position % kGroupBlocks == 0) return {};
    return receipts_.read(
        read_row(static_cast<std::uint64_t>(position - (position % kGroupBlocks))).summary);
}

FileRange FinalBlocks::append_packed(std::string_view bytes, std::string_view dictionary,
                                     bool packs) {
    const auto packed = packs ? archive::Deflater{dictionary}.pack(bytes, true) : "";
    return receipts_.append(packs && packed.size() < bytes.size() ? packed : bytes);
}

std::string FinalBlocks::unpack(const FileRange& range, std::size_t unpacked_bytes,
                                base::Height height) const {
    auto stored = receipts_.read(range);
    if (std::string_view rest = stored; rest.size() < unpacked_bytes)
        return archive::Inflater{read_dictionary(height)}.unpack(rest, unpacked_bytes);
    return stored;
}

void FinalBlocks::sync() {
    extend_ids();
    segments_.sync();
    for (auto* file : {&receipts_, &digests_.file(), &index_}) file->sync();
}

void FinalBlocks::commit(base::Height height) {
    last_ = height.value;
    digests_.commit(last_row().digests.end());
}

void FinalBlocks::extend_ids() {
    ids_.extend(index_.size() / kRowStride,
                [this](std::uint64_t position) { return read_row(position).id; });
}

/// `ids_` keeps the dropped blocks.  They are final, so they will get the same positions again.
void FinalBlocks::drop_uncommitted() {
    const auto last = last_row();
    index_.truncate(count() * kRowStride);
    receipts_.truncate(last.results.end());
    digests_.file().truncate(last.digests.end());
    segments_.continue_at(last.next_segment,
                          last.next_segment == last.segment ? last.text.end() : 0);
}

void FinalBlocks::publish_segments() {
    while (const auto segment = complete_segment(segments_.first_unpublished()))
        segments_.publish_next(segment->id);
}

bool FinalBlocks::replace_segment(const chain::Segment& segment,
                                  const std::string& downloaded_path) {
    const auto saved = complete_segment(segment.number);
    return saved && segments_.replace(*saved, downloaded_path);
}

bool FinalBlocks::check_next_part() {
    for (std::uint64_t bytes = 0; next_to_check_ < count();) {
        if (bytes >= kCheckStepBytes) return false;
        const auto position = next_to_check_++;
        if (position == 0) static_cast<void>(read_earlier());
        if (next_to_check_ % IdIndex::kTableBlocks == 0)
            ids_.check_table(position / IdIndex::kTableBlocks);
        const auto row = read_row(position);
        bytes += receipts_.read(row.summary).size() + receipts_.read(row.results).size() +
                 digests_.file().read(row.digests).size() + row.text.size;
        // Otherwise each block of a missing segment would end a step.
        if (!folder_.findings->is_damaged(folder_.segment(row.segment)))
            static_cast<void>(text_of(row));
    }
    if (!digests_.check_next_part()) return false;
    next_to_check_ = 0;
    return true;
}

std::uint64_t FinalBlocks::count() const {
    return static_cast<std::uint64_t>(last_ - first_.value + 1);
}

FinalBlocks::Row FinalBlocks::read_row(std::uint64_t position) const {
    const auto row = from_raw_bytes<Row>(index_.read_with_sum(position * kRowStride, sizeof(Row)));
    if (std::cmp_not_equal(row.height.value - first_.value, position)) index_.throw_damage();
    return row;
}

FinalBlocks::Row FinalBlocks::row_at(base::Height height) const {
    JOT_ASSERT(height.value >= 0 && height <= last_height());
    if (height < first_) throw chain::BeforeSnapshot{height};
    return read_row(static_cast<std::uint64_t>(height.value - first_.value));
}

std::optional<base::Height> FinalBlocks::find(const base::BlockId& id) const {
    for (const auto position : ids_.candidates(id)) {
        if (position >= count()) continue;
        if (const auto row = read_row(position); row.id == id) return row.height;
    }
    for (const auto& earlier : earlier_)
        if (earlier.id() == id) return earlier.height();
    return std::nullopt;
}

base::BlockId FinalBlocks::id(base::Height height) const {
    if (height >= first_) return row_at(height).id;
    return height.value == 0 ? summary(first_).network : summary(height).id();
}

chain::BlockSummary FinalBlocks::summary(base::Height height) const {
    for (const auto& earlier : earlier_)
        if (height < first_ && earlier.height() == height) return earlier;
    const auto row = row_at(height);
    auto decoded = decode_summary(unpack(row.summary, row.unpacked_summary, height));
    if (!decoded) receipts_.throw_damage();
    return std::move(*decoded);
}

std::string FinalBlocks::text_of(const Row& row) const {
    auto lines = segments_.read(row.segment, row.text);
    if (!lines) throw_damaged_text(row.segment);
    return std::move(*lines);
}

void FinalBlocks::throw_damaged_text(std::int64_t segment) const {
    const auto growing = segments_.growing_path(segment);
    if (!folder_.disk.exists(growing))
        if (const auto complete = complete_segment(segment))
            folder_.findings->throw_damage({folder_.segment(segment), complete});
    folder_.findings->throw_damage({growing});
}

chain::BlockBody FinalBlocks::results_of(const Row& row) const {
    auto body = decode_results(unpack(row.results, row.unpacked_results, row.height));
    if (!body) receipts_.throw_damage();
    return std::move(*body);
}

chain::ExecutedBlock FinalBlocks::block(base::Height height) const {
    if (auto cached = cache_.find(height)) return std::move(*cached);
    const auto row = row_at(height);
    const auto lines = text_of(row);
    std::string_view unread = lines;
    auto content = chain::read_next_block(unread);
    if (!content) throw_damaged_text(row.segment);
    auto body = std::make_shared<chain::BlockBody>(results_of(row));
    body->content = std::move(*content);
    chain::ExecutedBlock executed{summary(height), std::move(body)};
    cache_.add(executed, row.text.size +
                             std::max<std::uint64_t>(row.summary.size, row.unpacked_summary) +
                             row.unpacked_results);
    return executed;
}

std::optional<chain::Segment> FinalBlocks::complete_segment(std::int64_t number) const {
    if (number < 0 || number >= last_row().next_segment) return std::nullopt;
    const auto heights = std::views::iota(first_.value, last_height().value + 1);
    const auto last = summary({*std::ranges::partition_point(
        heights, [&](std::int64_t height) { return row_at({height}).next_segment <= number; })});
    return chain::Segment{number, last.segments.first, last.height(), *last.segments.complete_id};
}

std::vector<chain::BlockSummary> FinalBlocks::read_earlier() const {
    const DerivedFile file{folder_, kEarlierName};
    auto summaries = decode_summaries(file.read_whole());
    if (!summaries) file.throw_damage();
    return std::move(*summaries);
}

chain::RecentEntries FinalBlocks::read_recent_entries() const {
    const auto last = last_row();
    // The block of a snapshot has no receipts.
    const auto lowest = std::max(first_.value == 0 ? 0 : first_.value + 1,
                                 last.height.value + 1 - kRestoredBlocksMax);
    auto height = last.height.next();
    for (std::uint64_t bytes = 0; height.value > lowest && bytes < kRestoredBytesMax;)
        bytes += row_at({--height.value}).unpacked_results;
    chain::RecentEntries entries{height};
    for (; height <= last.height; height = height.next())
        entries.add(
            {summary(height), std::make_shared<chain::BlockBody>(results_of(row_at(height)))});
    return entries;
}

}  // namespace chain_store
