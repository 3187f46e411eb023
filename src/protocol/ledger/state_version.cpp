// SPDX-License-Identifier: Apache-2.0
#include "ledger/state_version.hpp"

#include <algorithm>
#include <utility>

namespace ledger {

namespace {

/// About what a change appends to the log of a large state.
constexpr std::size_t kTypicalChangeBytes = 2048;
constexpr std::size_t kReservedStepBytesMax = 16 << 20;

base::Hash extend_history(const base::Hash& history, const std::array<Subtree, 2>& trees) {
    return base::sha256_of(
        {base::view(history), base::view(trees[0].hash), base::view(trees[1].hash)});
}

/// Writes the changed paths of both trees and updates `roots`.  Returns the effect of each change.
std::vector<LeafChange> write_trees(StateTree tree, std::span<const StoredRecord> changes,
                                    std::array<Subtree, 2>& roots, StepWriter& step) {
    std::vector<LeafChange> leaves;
    leaves.reserve(changes.size());
    std::array<std::vector<LeafChange*>, 2> by_tree;
    for (auto& list : by_tree) list.reserve(changes.size());
    for (const auto& record : changes) {
        leaves.push_back({StoredLeaf::of(record), !record.text});
        by_tree.at(record.tree()).push_back(&leaves.back());
    }
    for (const auto number : {kContractTree, kProtocolTree}) {
        std::ranges::sort(by_tree.at(number), [](const LeafChange* a, const LeafChange* b) {
            return a->leaf.key_hash < b->leaf.key_hash;
        });
        roots.at(number) = tree.write_with(roots.at(number), by_tree.at(number), step);
    }
    return leaves;
}

}  // namespace

StateVersion::StateVersion(std::shared_ptr<const BaseFile> base, StateLog log)
    : base_{std::move(base)}, log_{std::move(log)} {
    if (log_.size() == 0) {
        footer_.trees = base_->footer().trees;
        footer_.records = base_->footer().records;
        footer_.history = extend_history({}, footer_.trees);
    } else {
        LogReader reader{log_};
        footer_ = read_stored<StepFooter>(reader, log_.size() - sizeof footer_);
    }
}

std::optional<std::string_view> StateVersion::find(std::string_view name) const {
    auto record = ChangedRecords{log_, footer_.changed_records}.find(name);
    if (!record) record = base_->record_at(base_->lower_bound(name));
    return record && record->name == name ? record->text : std::nullopt;
}

std::vector<StoredRecord> StateVersion::last_changes() const {
    std::vector<StoredRecord> changes;
    LogReader reader{log_};
    for (auto offset = footer_.changes_offset; changes.size() < footer_.changes;) {
        const auto record = read_stored_record(reader, offset);
        if (!changes.empty() && changes.back().name >= record.name) reader.report_damage();
        changes.push_back(record);
        offset += record.size();
    }
    return changes;
}

StateVersion StateVersion::with(std::span<const StoredRecord> changes) const {
    StepWriter step{log_, std::min(changes.size() * kTypicalChangeBytes, kReservedStepBytesMax)};
    StepFooter next = footer_;
    const auto leaves = write_trees(tree(), changes, next.trees, step);
    next.changes_offset = step.offset();
    std::vector<ChangedRecords::NewRecord> written;
    written.reserve(changes.size());
    for (std::size_t i = 0; i < changes.size(); ++i) {
        using enum LeafChange::Effect;
        if (leaves[i].effect == none) continue;
        if (leaves[i].effect == added) {
            ++next.records;
            next.added_bytes += changes[i].size();
        }
        if (leaves[i].effect == deleted) --next.records;
        written.push_back({changes[i].name, step.append_record(changes[i])});
    }
    next.changes = written.size();
    next.changed_records = ChangedRecords{log_, footer_.changed_records}.write_with(written, step);
    next.history = extend_history(footer_.history, next.trees);
    step.append(next);
    return StateVersion{base_, log_.with(step.finish())};
}

StateVersion StateVersion::moved_onto(const StateVersion& parent) const {
    const auto history = extend_history(parent.footer_.history, footer_.trees);
    if (auto step = log_.last_step(); step != nullptr && history == footer_.history)
        return StateVersion{parent.base_, parent.log_.with(std::move(step))};
    auto moved = parent.with(last_changes());
    if (moved.footer_.history != history) parent.log_.file().report_damage();  // other roots
    return moved;
}

RecordCursor::RecordCursor(const StateVersion& state, std::string_view first_name)
    : base_{&state.base_file()},
      base_offset_{base_->lower_bound(first_name)},
      changed_{state.log(), state.footer().changed_records} {
    changed_.seek(first_name);
    next_changed_ = changed_.next();
}

std::optional<StoredRecord> RecordCursor::next() {
    while (true) {
        auto record = base_->record_at(base_offset_);
        if (record && (!next_changed_ || record->name <= next_changed_->name))
            base_offset_ += record->size();
        if (next_changed_ && (!record || next_changed_->name <= record->name))
            record = std::exchange(next_changed_, changed_.next());
        if (!record || record->text) return record;
    }
}

}  // namespace ledger
