// SPDX-License-Identifier: Apache-2.0
#include "ledger/base_file.hpp"

#include <utility>

namespace ledger {

BaseFile::BaseFile(CheckedBytes bytes) : bytes_{std::move(bytes)} {
    if (bytes_.size() < sizeof footer_) bytes_.report_damage();
    footer_ = read_stored<BaseFooter>(bytes_, bytes_.size() - sizeof footer_);
    if (!footer_.describes_file(bytes_.size())) bytes_.report_damage();
}

std::uint64_t BaseFile::lower_bound(std::string_view name) const {
    std::uint64_t offset = 0;
    for (std::uint64_t low = 0, high = footer_.index_entries; low + 1 < high;) {
        const auto middle = (low + high) / 2;
        const auto entry = read_stored<BaseIndexEntry>(bytes_, footer_.index_entry_at(middle));
        if (bytes_.read(footer_.name_at(entry.name_offset()), entry.name_size()) <= name) {
            low = middle;
            offset = entry.record_offset;
        } else {
            high = middle;
        }
    }
    while (const auto record = record_at(offset)) {
        if (record->name >= name) break;
        offset += record->size();
    }
    return offset;
}

std::optional<StoredRecord> BaseFile::record_at(std::uint64_t offset) const {
    if (offset >= footer_.record_bytes) return std::nullopt;
    return read_stored_record(bytes_, offset);
}

std::string_view BaseFile::leaves_of(const Subtree& group) const {
    if (!group.is_group()) bytes_.report_damage();
    return bytes_.read(footer_.leaf_at(group.position()), group.kind() * sizeof(StoredLeaf));
}

StoredFork BaseFile::fork(std::uint64_t number) const {
    return read_stored<StoredFork>(bytes_, footer_.fork_at(number));
}

}  // namespace ledger
