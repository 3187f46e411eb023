// SPDX-License-Identifier: Apache-2.0
#include "ledger/changed_records.hpp"

#include <algorithm>
#include <bit>
#include <limits>

namespace ledger {

namespace {

constexpr std::uint64_t kRecordNode = 1;
constexpr std::uint64_t kForkNode = 2;
constexpr std::uint64_t kNoDifference = std::numeric_limits<std::uint64_t>::max();

bool is_fork_node(ChangedRecords::TreeRef node) { return (node & kForkNode) != 0; }

unsigned byte_of_name(std::string_view name, std::uint64_t index) {
    return index < name.size() ? static_cast<unsigned char>(name[index]) : 0U;
}

std::size_t bit_of_name(std::string_view name, std::uint64_t bit) {
    return (byte_of_name(name, bit / 8) >> (7 - (bit % 8))) & 1U;
}

std::uint64_t first_different_bit(std::string_view a, std::string_view b) {
    for (std::uint64_t i = 0, size = std::max(a.size(), b.size()); i < size; ++i)
        if (const auto bits = byte_of_name(a, i) ^ byte_of_name(b, i); bits != 0)
            return (i * 8) + static_cast<unsigned>(std::countl_zero(bits << 24U));
    return kNoDifference;
}

}  // namespace

ChangedRecords::Fork ChangedRecords::read_fork(TreeRef node) {
    const auto fork = read_stored<Fork>(log_, node >> 2U);
    // A fork follows its sides, so that even a damaged tree has no cycle.
    if (fork.sides[0] >= node || fork.sides[1] >= node) log_.report_damage();
    return fork;
}

StoredRecord ChangedRecords::find_nearest(TreeRef node, std::string_view name) {
    while (is_fork_node(node)) {
        const auto fork = read_fork(node);
        node = fork.sides.at(bit_of_name(name, fork.bit));
    }
    return read_stored_record(log_, node >> 2U);
}

std::optional<StoredRecord> ChangedRecords::find(std::string_view name) {
    if (root_ == 0) return std::nullopt;
    const auto record = find_nearest(root_, name);
    return record.name == name ? std::optional{record} : std::nullopt;
}

ChangedRecords::TreeRef ChangedRecords::write_with(std::span<const NewRecord> records,
                                                   StepWriter& step) {
    return insert(root_, records, {}, step);
}

ChangedRecords::TreeRef ChangedRecords::insert(TreeRef old, std::span<const NewRecord> records,
                                               std::string_view nearest, StepWriter& step) {
    if (records.empty()) return old;
    const auto& first = records.front();
    if (old == 0) nearest = first.name;
    if (nearest.empty()) nearest = find_nearest(old, first.name).name;
    auto bit = first_different_bit(first.name, nearest);
    if (records.size() > 1) bit = std::min(bit, first_different_bit(records.back().name, nearest));
    if (bit == kNoDifference && !is_fork_node(old)) {
        JOT_ASSERT(records.size() == 1);
        return (first.offset << 2U) | kRecordNode;
    }
    auto fork = is_fork_node(old) ? read_fork(old) : Fork{{}, kNoDifference};
    if (bit < fork.bit) {  // some of the records branch off above the old tree
        fork = {{}, bit};
        fork.sides.at(bit_of_name(nearest, bit)) = old;
    }
    const auto middle = std::ranges::partition_point(
        records, [&](const NewRecord& record) { return bit_of_name(record.name, fork.bit) == 0; });
    auto& [left, right] = fork.sides;
    left = insert(left, {records.begin(), middle}, nearest, step);
    right = insert(right, {middle, records.end()}, middle == records.begin() ? nearest : "", step);
    return (step.append(fork) << 2U) | kForkNode;
}

void ChangedRecords::seek(std::string_view name) {
    unvisited_.clear();
    if (root_ == 0) return;
    const auto nearest = find_nearest(root_, name).name;
    const auto bit = first_different_bit(name, nearest);
    TreeRef node = root_;
    while (is_fork_node(node)) {
        const auto fork = read_fork(node);
        if (fork.bit > bit) break;
        const auto side = bit_of_name(name, fork.bit);
        if (side == 0) unvisited_.push_back(fork.sides[1]);
        node = fork.sides.at(side);
    }
    // All names below this node compare with `name` as the nearest one does.
    if (nearest >= name) unvisited_.push_back(node);
}

std::optional<StoredRecord> ChangedRecords::next() {
    if (unvisited_.empty()) return std::nullopt;
    TreeRef node = unvisited_.back();
    unvisited_.pop_back();
    while (is_fork_node(node)) {
        const auto fork = read_fork(node);
        unvisited_.push_back(fork.sides[1]);
        node = fork.sides[0];
    }
    return read_stored_record(log_, node >> 2U);
}

}  // namespace ledger
