// SPDX-License-Identifier: Apache-2.0
#include "chain_store/digest_file.hpp"

#include <utility>

namespace chain_store {

namespace {

/// These take 3 MiB of memory.
constexpr std::size_t kUnsavedDigestsMax = 16'384;

/// Says where an entry is in the file.
struct DigestPlace {
    std::uint64_t offset = 0;
    std::uint32_t size = 0;
    std::uint32_t is_value = 0;
    ShortSum sum = 0;
};

class CommittedDigests final : public ledger::SavedDigests {
  public:
    CommittedDigests(std::shared_ptr<const DerivedFile> file, hash_index::Version places)
        : file_{std::move(file)}, places_{std::move(places)} {}

    [[nodiscard]] std::string find(const base::Hash& key) const override {
        const auto found = places_.find(key);
        if (found.empty()) return {};
        const auto place = from_raw_bytes<DigestPlace>(found);
        return file_->read({place.offset, place.size, place.sum});
    }
    [[nodiscard]] std::vector<ledger::ValueId> list_values(const ledger::ValueId& from,
                                                           std::size_t max) const override {
        std::vector<ledger::ValueId> ids;
        for (hash_index::Cursor cursor{places_, from.hash}; ids.size() < max;) {
            const auto entry = cursor.next();
            if (!entry) break;
            if (from_raw_bytes<DigestPlace>(entry->value).is_value != 0)
                ids.push_back({entry->key});
        }
        return ids;
    }

  private:
    std::shared_ptr<const DerivedFile> file_;
    hash_index::Version places_;
};

}  // namespace

DigestFile::DigestFile(const StoreFolder& folder)
    : file_{std::make_shared<DerivedFile>(folder, kName)},
      index_{folder.disk, folder.reporter_for(folder.derived(kName)), sizeof(DigestPlace)} {
    if (const auto mark = index_.mark(); !mark.empty())
        indexed_bytes_ = from_raw_bytes<std::uint64_t>(mark);
}

FileRange DigestFile::append(std::string_view entries) {
    const std::uint64_t size = entries.size();
    return file_->append(size == 0 ? "" : with_sum(raw_bytes(size)) + with_sum(entries));
}

void DigestFile::commit(std::uint64_t size) {
    if (indexed_bytes_ > size) file_->throw_damage();
    while (indexed_bytes_ < size) {
        const auto head = file_->read_with_sum(indexed_bytes_, sizeof(std::uint64_t));
        const auto begin = indexed_bytes_ + head.size() + sizeof(ShortSum);
        const auto entries = file_->read_with_sum(begin, from_raw_bytes<std::uint64_t>(head));
        ledger::DigestIndex::for_each_entry(
            entries, [&](const base::Hash& key, std::string_view entry, bool is_value) {
                const DigestPlace place{
                    begin + static_cast<std::uint64_t>(entry.data() - entries.data()),
                    static_cast<std::uint32_t>(entry.size()), is_value ? 1U : 0U, short_sum(entry)};
                index_.put(key, raw_bytes(place));
            });
        indexed_bytes_ = begin + entries.size() + sizeof(ShortSum);
        if (index_.unsaved() >= kUnsavedDigestsMax) index_.save(raw_bytes(indexed_bytes_));
    }
}

ledger::DigestIndex DigestFile::committed() const {
    return ledger::DigestIndex{std::make_shared<CommittedDigests>(file_, index_.version())};
}

}  // namespace chain_store
