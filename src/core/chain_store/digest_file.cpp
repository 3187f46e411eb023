// SPDX-License-Identifier: Apache-2.0
#include "chain_store/digest_file.hpp"

#include <string>
#include <utility>
#include <vector>

namespace chain_store {

namespace {

/// These take 2 MiB of memory.
constexpr std::size_t kUnsavedDigestsMax = 16'384;

/// Says where an entry is in the file.
struct DigestPlace {
    std::uint64_t offset = 0;
    std::uint32_t size_and_kind = 0;  // twice the size, plus 1 for a value
    std::uint32_t sum = 0;

    static DigestPlace describe(std::uint64_t at, std::string_view entry, bool has_value) {
        return {at, static_cast<std::uint32_t>((2 * entry.size()) + (has_value ? 1 : 0)),
                static_cast<std::uint32_t>(ledger::checksum_of(entry))};
    }
    [[nodiscard]] std::uint32_t size() const { return size_and_kind / 2; }
    [[nodiscard]] bool is_value() const { return size_and_kind % 2 == 1; }
    bool operator==(const DigestPlace&) const = default;
};

class CommittedDigests final : public ledger::SavedDigests {
  public:
    CommittedDigests(std::shared_ptr<const DerivedFile> file, hash_index::Version places)
        : file_{std::move(file)}, places_{std::move(places)} {}

    [[nodiscard]] std::string find(const base::Hash& key) const override {
        const auto found = places_.find(key);
        if (found.empty()) return {};
        const auto place = from_raw_bytes<DigestPlace>(found);
        auto entry = file_->read_unchecked(place.offset, place.size());
        if (DigestPlace::describe(place.offset, entry, place.is_value()) != place)
            file_->throw_damage();
        return entry;
    }
    [[nodiscard]] std::vector<ledger::ValueId> list_values(const ledger::ValueId& from,
                                                           std::size_t max) const override {
        std::vector<ledger::ValueId> ids;
        for (hash_index::Cursor cursor{places_, from.hash}; ids.size() < max;) {
            const auto entry = cursor.next();
            if (!entry) break;
            if (from_raw_bytes<DigestPlace>(entry->value).is_value()) ids.push_back({entry->key});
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
        const auto begin = indexed_bytes_ + head.size() + sizeof(ledger::Checksum);
        const auto entries = file_->read_with_sum(begin, from_raw_bytes<std::uint64_t>(head));
        ledger::LayeredMap::Entries places;
        ledger::DigestIndex::for_each_entry(entries, [&](const base::Hash& key,
                                                         std::string_view entry, bool is_value) {
            const auto offset = begin + static_cast<std::uint64_t>(entry.data() - entries.data());
            places.emplace_back(key, raw_bytes(DigestPlace::describe(offset, entry, is_value)));
        });
        index_.put_all(std::move(places));
        indexed_bytes_ = begin + entries.size() + sizeof(ledger::Checksum);
        if (index_.unsaved() >= kUnsavedDigestsMax) index_.save(raw_bytes(indexed_bytes_));
    }
}

ledger::DigestIndex DigestFile::committed() const {
    return ledger::DigestIndex{std::make_shared<CommittedDigests>(file_, index_.version())};
}

}  // namespace chain_store
