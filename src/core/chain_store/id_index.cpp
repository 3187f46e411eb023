// SPDX-License-Identifier: Apache-2.0
#include "chain_store/id_index.hpp"

#include <utility>

namespace chain_store {

namespace {

/// The low 14 bits are 0 in an empty slot, or else the position within the table plus 1.  The high
/// 18 bits are those of the id.
using IdSlot = std::uint32_t;

constexpr IdSlot kIdSlots = 2 * IdIndex::kTableBlocks;
constexpr std::uint64_t kIdTableBytes = kIdSlots * sizeof(IdSlot);
constexpr std::uint64_t kIdTableStride = kIdTableBytes + sizeof(ledger::Checksum);

IdSlot leading_bits(const base::BlockId& id) { return from_raw_bytes<IdSlot>(base::view(id.hash)); }

/// Visits the positions whose slots match the bits, by linear probing.  Returns the offset of the
/// empty slot that ends the search.
std::size_t probe_ids(std::string_view table, IdSlot bits, const auto& visit) {
    std::size_t offset = 0;
    for (IdSlot step = 0; step < kIdSlots; ++step) {
        offset = (bits + step) % kIdSlots * sizeof(IdSlot);
        const auto slot = from_raw_bytes<IdSlot>(table.substr(offset));
        if (slot % kIdSlots == 0) break;
        if (slot / kIdSlots == bits / kIdSlots) visit((slot % kIdSlots) - 1);
    }
    return offset;
}

}  // namespace

void IdIndex::open(std::uint64_t count) {
    tables_ = count / kTableBlocks;
    count_ = tables_ * kTableBlocks;
    file_.truncate(tables_ * kIdTableStride);
    if (tables_ > 0) mapping_ = file_.map();
    newest_table_.assign(kIdTableBytes, '\0');
}

void IdIndex::extend(std::uint64_t count,
                     const std::function<base::BlockId(std::uint64_t)>& id_at) {
    for (;; ++count_) {
        if (count_ / kTableBlocks > tables_) write_table();
        if (count_ >= count) return;
        const auto bits = leading_bits(id_at(count_));
        const auto slot =
            static_cast<IdSlot>(bits - (bits % kIdSlots) + (count_ % kTableBlocks) + 1);
        const std::scoped_lock lock{mutex_};
        const auto offset = probe_ids(newest_table_, bits, [](IdSlot) {});
        std::memcpy(&newest_table_[offset], &slot, sizeof slot);
    }
}

void IdIndex::write_table() {
    file_.truncate(tables_ * kIdTableStride);
    file_.append(with_sum(newest_table_));
    file_.sync();
    auto mapping = file_.map();
    const std::scoped_lock lock{mutex_};
    std::swap(mapping_, mapping);
    ++tables_;
    newest_table_.assign(kIdTableBytes, '\0');
}

std::vector<std::uint64_t> IdIndex::candidates(const base::BlockId& id) const {
    const std::scoped_lock lock{mutex_};
    for (; checked_tables_ < tables_; ++checked_tables_) check_table(checked_tables_);
    std::vector<std::uint64_t> positions;
    for (std::uint64_t table = 0; table <= tables_; ++table) {
        const char* slots =
            table == tables_ ? newest_table_.data() : mapping_.get() + (table * kIdTableStride);
        probe_ids({slots, kIdTableBytes}, leading_bits(id),
                  [&](IdSlot position) { positions.push_back((table * kTableBlocks) + position); });
    }
    return positions;
}

void IdIndex::check_table(std::uint64_t table) const {
    static_cast<void>(file_.read_with_sum(table * kIdTableStride, kIdTableBytes));
}

}  // namespace chain_store
