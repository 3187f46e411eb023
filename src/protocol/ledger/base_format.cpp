// SPDX-License-Identifier: Apache-2.0
#include "ledger/base_format.hpp"

#include <algorithm>

#include "ledger/limits.hpp"
#include "ledger/state.hpp"

namespace ledger {

namespace {

/// A log stores this as the size of the text of a deleted record.
constexpr std::uint64_t kDeletedTextSize = kStoredTextBytesMax + 1;
/// Sums of sizes below this limit cannot overflow.
constexpr std::uint64_t kBaseBytesMax = std::uint64_t{1} << 48U;

static_assert(kRecordBytesCeiling <= kStoredTextBytesMax);
static_assert(kActionsMax * kEntryBytesMax <= kStoredTextBytesMax,
              "records of functions and changes hold parts of a token, and must fit easily");

}  // namespace

std::uint64_t StoredRecord::size_from_head(std::string_view head) {
    const std::uint64_t sizes = stored_value<std::uint32_t>(head);
    const auto text_size = sizes >> 8U;
    return kRecordHeadBytes + (sizes & 0xFFU) + (text_size == kDeletedTextSize ? 0 : text_size);
}

std::optional<StoredRecord> StoredRecord::parse(std::string_view bytes) {
    if (bytes.size() < kRecordHeadBytes || bytes.size() < size_from_head(bytes))
        return std::nullopt;
    const auto sizes = stored_value<std::uint32_t>(bytes);
    StoredRecord record{bytes.substr(kRecordHeadBytes, sizes & 0xFFU), std::nullopt};
    if (sizes >> 8U != kDeletedTextSize)
        record.text = bytes.substr(kRecordHeadBytes + record.name.size(), sizes >> 8U);
    return record;
}

void StoredRecord::append_to(std::string& bytes) const {
    JOT_ASSERT(name.size() <= kStoredNameBytesMax);
    JOT_ASSERT(!text || text->size() <= kStoredTextBytesMax);
    const auto text_size = text ? text->size() : kDeletedTextSize;
    bytes += stored_bytes(static_cast<std::uint32_t>((text_size << 8U) | name.size()));
    bytes += name;
    if (text) bytes += *text;
}

std::size_t StoredRecord::tree() const {
    return contract::is_protocol_collection(collection()) ? kProtocolTree : kContractTree;
}

StoredLeaf StoredLeaf::of(const StoredRecord& record) {
    return {base::sha256(record.name), record.text ? base::sha256(*record.text) : base::Hash{}};
}

base::Hash StoredLeaf::hash() const { return base::sha256_of_pair(0, key_hash, value_hash); }

std::uint64_t count_left_leaves(std::string_view leaves, std::size_t depth) {
    std::uint64_t count = 0;
    for (; !leaves.empty() && side_of(stored_value<base::Hash>(leaves), depth) == 0; ++count)
        leaves.remove_prefix(sizeof(StoredLeaf));
    return count;
}

std::optional<base::Hash> hash_group(std::string_view leaves, std::size_t depth) {
    if (leaves.empty()) return RecordHasher::empty();
    if (leaves.size() == sizeof(StoredLeaf)) return stored_value<StoredLeaf>(leaves).hash();
    if (depth >= kKeyHashBits) return std::nullopt;
    const auto middle = count_left_leaves(leaves, depth) * sizeof(StoredLeaf);
    const auto left = hash_group(leaves.substr(0, middle), depth + 1);
    const auto right = hash_group(leaves.substr(middle), depth + 1);
    if (!left || !right) return std::nullopt;
    return RecordHasher::node(*left, *right);
}

base::Hash hash_fork(const StoredFork& fork) {
    return RecordHasher::node(fork[0].hash, fork[1].hash);
}

bool BaseFooter::describes_file(std::uint64_t file_bytes) const {
    const auto largest = std::max({record_bytes, name_bytes, index_entries, records, forks});
    return magic == kMagic && largest <= kBaseBytesMax &&
           fork_at(forks) + sizeof(BaseFooter) == file_bytes &&
           index_entries <= std::min(records, (record_bytes / kPageBytes) + 1) &&
           name_bytes <= index_entries * kStoredNameBytesMax;
}

}  // namespace ledger
