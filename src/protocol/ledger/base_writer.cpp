// SPDX-License-Identifier: Apache-2.0
#include "ledger/base_writer.hpp"

#include <limits>
#include <utility>

namespace ledger {

BaseWriter::BaseWriter(State state, base::Height height, const base::BlockId& block)
    : state_{std::move(state)},
      cursor_{state_.version(), ""},
      tree_{state_.version().tree()},
      footer_{height, block},
      path_{OpenFork{state_.version().footer().trees}} {}

BaseWriter::Part BaseWriter::write_part(std::uint64_t bytes) {
    JOT_ASSERT(section_ != end_ && bytes > 0);
    Part part;
    for (const auto present = section_; section_ == present && part.at(present).size() < bytes;) {
        if (present == records)
            write_next_record(part);
        else if (present == leaves)
            write_next_node(part);
        else
            write_footer(part);
    }
    return part;
}

void BaseWriter::write_next_record(Part& part) {
    const auto record = cursor_.next();
    if (!record) {
        section_ = leaves;
        return;
    }
    const auto page = footer_.record_bytes / kPageBytes;
    if (std::exchange(indexed_page_, page) != page) {
        const auto name = (footer_.name_bytes << 8U) | record->name.size();
        part[index] += stored_bytes(BaseIndexEntry{footer_.record_bytes, name});
        part[names] += record->name;
        footer_.name_bytes += record->name.size();
        ++footer_.index_entries;
    }
    record->append_to(part[records]);
    footer_.record_bytes += record->size();
    ++footer_.records;
    difference_ += stored_value<std::uint64_t>(base::view(StoredLeaf::of(*record).hash()));
}

void BaseWriter::write_next_node(Part& part) {
    const OpenFork& fork = path_.back();
    Subtree written;
    if (fork.next_side == fork.sides.size()) {
        written = write_fork(fork, part);
        path_.pop_back();
    } else if (const auto old = fork.sides.at(fork.next_side); old.has_sides()) {
        path_.push_back({tree_.read_sides(old, path_.size() - 1), written_leaves_});
        return;
    } else if (old.is_leaf()) {
        written = write_leaf(old, part);
    }
    OpenFork& parent = path_.back();
    parent.sides.at(parent.next_side++) = written;
    if (path_.front().next_side == footer_.trees.size()) section_ = footer;
}

Subtree BaseWriter::write_leaf(const Subtree& old, Part& part) {
    const auto leaf = tree_.read_leaf(old);
    const auto hash = leaf.hash();
    part[leaves] += stored_bytes(leaf);
    difference_ -= stored_value<std::uint64_t>(base::view(hash));
    return Subtree::at(written_leaves_++, 1, hash);
}

Subtree BaseWriter::write_fork(const OpenFork& fork, Part& part) {
    const auto hash = hash_fork(fork.sides);
    const auto count = written_leaves_ - fork.first_leaf;
    if (count <= kGroupLeavesMax) return Subtree::at(fork.first_leaf, count, hash);
    part[forks] += stored_bytes(fork.sides);
    return Subtree::at(footer_.forks++, Subtree::kBaseFork, hash);
}

void BaseWriter::write_footer(Part& part) {
    footer_.trees = path_.front().sides;
    if (difference_ != 0 || footer_.trees[kContractTree].hash != state_.state_root() ||
        footer_.trees[kProtocolTree].hash != state_.ledger_root())
        state_.version().log().file().report_damage();
    part[footer] = stored_bytes(footer_);
    section_ = end_;
}

std::uint64_t estimate_base_bytes(const State& state) {
    constexpr std::uint64_t kBytesBesideRecord = sizeof(StoredLeaf) + 16;  // with forks and index
    const auto& version = state.version();
    return version.base_file().footer().record_bytes + version.footer().added_bytes +
           (version.footer().records * kBytesBesideRecord) + sizeof(BaseFooter);
}

std::string write_base(const State& state, base::Height height, const base::BlockId& block) {
    std::string file;
    for (BaseWriter writer{state, height, block}; writer.section() != BaseWriter::end_;)
        for (const auto& section : writer.write_part(std::numeric_limits<std::uint64_t>::max()))
            file += section;
    return file;
}

State state_of_base(std::string_view bytes, const std::shared_ptr<const void>& owner) {
    return State{
        std::make_shared<StateVersion>(std::make_shared<BaseFile>(CheckedBytes{bytes, owner}))};
}

State compact(const State& state) {
    const auto bytes = std::make_shared<const std::string>(write_base(state, {}, {}));
    return state_of_base(*bytes, bytes);
}

}  // namespace ledger
