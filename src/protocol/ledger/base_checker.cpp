// SPDX-License-Identifier: Apache-2.0
#include "ledger/base_checker.hpp"

namespace ledger {

BaseChecker::BaseChecker(const ExpectedBase& expected, std::uint64_t file_bytes)
    : expected_{expected}, file_bytes_{file_bytes} {}

BaseChecker::Verdict BaseChecker::check(std::string_view end_of_file) {
    JOT_ASSERT(end_of_file.size() >= arrived_.size() && end_of_file.size() <= file_bytes_);
    arrived_ = end_of_file;
    while (check_next()) {
    }
    if (stage_ == Stage::refused) return Verdict::refused;
    return stage_ == Stage::accepted ? Verdict::accepted : Verdict::incomplete;
}

bool BaseChecker::check_next() {
    switch (stage_) {
        case Stage::footer: return check_footer();
        case Stage::forks:
        case Stage::leaves: return check_next_subtree();
        case Stage::records: return check_next_page();
        case Stage::accepted:
        case Stage::refused: break;
    }
    return false;
}

bool BaseChecker::check_footer() {
    if (file_bytes_ < sizeof footer_) return refuse("The file is too short for a footer.");
    if (!has_arrived(file_bytes_ - sizeof footer_)) return false;
    footer_ = stored_value<BaseFooter>(bytes_from(file_bytes_ - sizeof footer_));
    if (!footer_.describes_file(file_bytes_))
        return refuse("The footer does not describe a base file of this size.");
    if (footer_.height != expected_.height || footer_.block != expected_.block ||
        footer_.trees[kContractTree].hash != expected_.state_root ||
        footer_.trees[kProtocolTree].hash != expected_.ledger_root)
        return refuse("The footer does not match the block.");
    begin_trees(Stage::forks);
    return true;
}

/// The trees are visited twice, so that no fork waits for the leaves, which arrive later.
void BaseChecker::begin_trees(Stage stage) {
    stage_ = stage;
    unchecked_ = footer_;
    for (const auto& root : footer_.trees) pending_.push_back({root, 0});
}

bool BaseChecker::check_next_subtree() {
    if (pending_.empty()) {
        if (unchecked_.forks != 0 || unchecked_.records != 0)
            return refuse("The file has forks or leaves that belong to no tree.");
        if (stage_ == Stage::forks) {
            begin_trees(Stage::leaves);
        } else {
            stage_ = Stage::records;
            unchecked_ = footer_;
        }
        return true;
    }
    const auto next = pending_.back();
    if (next.subtree.kind() == Subtree::kBaseFork) return check_fork(next);
    if (next.subtree.is_group()) return check_group(next);
    if (!next.subtree.is_empty() || next.subtree.hash != base::Hash{})
        return refuse("A reference to a subtree is invalid.");
    pending_.pop_back();
    return true;
}

bool BaseChecker::check_fork(const PendingSubtree& next) {
    if (next.subtree.position() + 1 != unchecked_.forks || next.depth >= kKeyHashBits)
        return refuse("The forks are not in order.");
    const auto offset = footer_.fork_at(next.subtree.position());
    if (!has_arrived(offset)) return false;
    const auto fork = stored_value<StoredFork>(bytes_from(offset));
    if (hash_fork(fork) != next.subtree.hash) return refuse("A fork does not match the roots.");
    static_assert(Subtree::kBaseFork > kGroupLeavesMax);
    if (fork[0].kind() + fork[1].kind() <= kGroupLeavesMax)
        return refuse("A fork has too few leaves.");
    --unchecked_.forks;
    pending_.pop_back();
    for (const auto& side : fork) pending_.push_back({side, next.depth + 1});
    return true;
}

bool BaseChecker::check_group(const PendingSubtree& next) {
    const Subtree& group = next.subtree;
    if (group.position() + group.kind() != unchecked_.records)
        return refuse("The leaves are not in order.");
    if (stage_ == Stage::leaves) {
        if (!has_arrived(footer_.leaf_at(group.position()))) return false;
        if (hash_group(leaves_of(group), next.depth) != group.hash)
            return refuse("A leaf does not match the roots.");
    }
    unchecked_.records = group.position();
    pending_.pop_back();
    return true;
}

/// Checks the last remaining entry of the index, and the records that begin in its page.
bool BaseChecker::check_next_page() {
    if (unchecked_.index_entries == 0) {
        if (unchecked_.records != 0 || unchecked_.record_bytes != 0 || unchecked_.name_bytes != 0)
            return refuse("The file lacks records, or has bytes that belong to none.");
        stage_ = Stage::accepted;
        return false;
    }
    const auto entry_offset = footer_.index_entry_at(unchecked_.index_entries - 1);
    if (!has_arrived(entry_offset)) return false;
    const auto entry = stored_value<BaseIndexEntry>(bytes_from(entry_offset));
    const auto begin = entry.record_offset;
    const auto end = unchecked_.record_bytes;
    const bool shares_page = end != footer_.record_bytes && begin / kPageBytes == end / kPageBytes;
    if (begin >= end || end - begin > kPageBytes + kStoredRecordBytesMax || shares_page ||
        entry.name_offset() + entry.name_size() != unchecked_.name_bytes)
        return refuse("An entry of the index is invalid.");
    if (!has_arrived(begin)) return false;
    const auto name = bytes_from(footer_.name_at(entry.name_offset())).substr(0, entry.name_size());
    if (!check_records(begin, name)) return false;
    lowest_name_ = name;
    unchecked_.record_bytes = begin;
    unchecked_.name_bytes = entry.name_offset();
    --unchecked_.index_entries;
    return true;
}

bool BaseChecker::check_records(std::uint64_t offset, std::string_view first_name) {
    const auto page = offset / kPageBytes;
    const auto end = unchecked_.record_bytes;
    for (std::string_view previous; offset < end; --unchecked_.records) {
        const auto record = StoredRecord::parse(bytes_from(offset).substr(0, end - offset));
        if (!record || !record->text || !has_leaf_for(*record))
            return refuse("A record does not match the roots.");
        if (offset / kPageBytes != page || (previous.empty() && record->name != first_name))
            return refuse("The index does not match the records.");
        if (record->name <= previous || (!lowest_name_.empty() && record->name >= lowest_name_))
            return refuse("The records are not in order.");
        previous = record->name;
        offset += record->size();
    }
    return true;
}

bool BaseChecker::has_leaf_for(const StoredRecord& record) const {
    const auto leaf = StoredLeaf::of(record);
    auto subtree = footer_.trees.at(record.tree());
    for (std::size_t depth = 0; subtree.kind() == Subtree::kBaseFork; ++depth) {
        const auto fork = stored_value<StoredFork>(bytes_from(footer_.fork_at(subtree.position())));
        subtree = fork.at(side_of(leaf.key_hash, depth));
    }
    for (auto leaves = leaves_of(subtree); !leaves.empty(); leaves.remove_prefix(sizeof leaf))
        if (leaves.starts_with(stored_bytes(leaf))) return true;
    return false;
}

bool BaseChecker::refuse(std::string_view why) {
    stage_ = Stage::refused;
    reason_ = why;
    return false;
}

bool BaseChecker::has_arrived(std::uint64_t offset) const {
    return offset >= file_bytes_ - arrived_.size();
}

std::string_view BaseChecker::bytes_from(std::uint64_t offset) const {
    return arrived_.substr(offset - (file_bytes_ - arrived_.size()));
}

std::string_view BaseChecker::leaves_of(const Subtree& group) const {
    const auto leaves = bytes_from(footer_.leaf_at(group.position()));
    return leaves.substr(0, group.kind() * sizeof(StoredLeaf));
}

}  // namespace ledger
