// SPDX-License-Identifier: Apache-2.0
#include "hash_index/index.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <utility>

namespace hash_index {

namespace {

/// A smaller run counts as this large, so that many tiny ones do not slow down a search.
constexpr std::uint64_t kRunEntriesMin = 1'024;
/// An entry is merged about once for each fourfold growth of the index, so this keeps up.
constexpr std::size_t kMergedPerSaved = 12;

}  // namespace

Index::Index(disk::Disk& disk, ledger::DamageReporter files, std::size_t value_bytes)
    : disk_{disk}, files_{std::move(files)}, value_bytes_{value_bytes} {
    const auto folder = disk::folder_of(files_.path);
    std::map<std::uint64_t, std::uint64_t> longest;  // by the first save
    for (const auto& name : disk_.list(folder)) {
        const auto path = disk::join(folder, name);
        if (!path.starts_with(files_.path + '-')) continue;
        Range range;
        const char* end = path.data() + path.size();
        const char* dash = std::from_chars(&path[files_.path.size() + 1], end, range.first).ptr;
        if (dash != end) std::from_chars(dash + 1, end, range.last);
        if (path == path_of(range) && range.first <= range.last)
            longest[range.first] = std::max(longest[range.first], range.last);
    }
    for (std::uint64_t next = 0; longest.contains(next); next = longest[next] + 1)
        replace_runs(ranges_.size(), ranges_.size(), {next, longest[next]});
    disk_.sync_folder(folder);  // A killed process may have renamed a run without this.
    remove_unused_files();
}

std::string Index::path_of(const Range& range) const {
    return files_.path + '-' + std::to_string(range.first) + '-' + std::to_string(range.last);
}

void Index::replace_runs(std::size_t begin, std::size_t end, const Range& range) {
    const auto replace = [&](auto& list, auto item) {
        const auto first = list.begin() + static_cast<std::ptrdiff_t>(begin);
        list.insert(list.erase(first, first + static_cast<std::ptrdiff_t>(end - begin)),
                    std::move(item));
    };
    auto runs = *version_.runs;
    replace(runs,
            std::make_shared<const Run>(
                disk_, ledger::DamageReporter{path_of(range), files_.on_damage}, value_bytes_));
    replace(ranges_, range);
    version_.runs = std::make_shared<const Runs>(std::move(runs));
    if (checked_run_ >= begin && checked_run_ < end) checked_bytes_ = 0;
    if (checked_run_ >= end && begin < end) checked_run_ -= end - begin - 1;
}

/// A file that returned after a power failure could otherwise continue the runs of later saves.
void Index::remove_unused_files() {
    const auto folder = disk::folder_of(files_.path);
    std::set<std::string> used;
    for (const auto& range : ranges_) used.insert(path_of(range));
    bool has_removed = false;
    for (const auto& name : disk_.list(folder))
        if (const auto path = disk::join(folder, name);
            path.starts_with(files_.path + '-') && !used.contains(path)) {
            disk_.remove(path);
            has_removed = true;
        }
    if (has_removed) disk_.sync_folder(folder);
}

std::string Index::mark() const { return ranges_.empty() ? "" : version_.runs->back()->mark(); }

void Index::put(const base::Hash& key, std::string_view value) {
    put_all({{key, std::string{value}}});
}

void Index::put_all(ledger::LayeredMap::Entries entries) {
    unsaved_ += entries.size();
    version_.unsaved = version_.unsaved.with(
        std::make_shared<const ledger::LayeredMap::Entries>(std::move(entries)));
}

void Index::save(std::string_view mark) {
    try {
        const auto number = ranges_.empty() ? 0 : ranges_.back().last + 1;
        RunWriter writer{disk_, path_of({number, number}), value_bytes_};
        version_.unsaved.for_each(
            [&](const base::Hash& key, const std::string& value) { writer.add({key, value}); });
        writer.finish(mark);
        replace_runs(ranges_.size(), ranges_.size(), {number, number});
        version_.unsaved = {};
        advance_merges(kMergedPerSaved *
                       std::max<std::size_t>(std::exchange(unsaved_, 0), kRunEntriesMin));
    } catch (const disk::NoSpace&) {
        merges_.clear();
        remove_unused_files();
    }
}

void Index::begin_merge_if_due() {
    const auto& runs = *version_.runs;
    const auto first_free = merges_.empty() ? 0 : merges_.back().end;
    auto begin = runs.size();
    for (std::uint64_t at = runs.size(), later = 0; at > first_free; --at) {
        const auto size = std::max(runs[at - 1]->size(), kRunEntriesMin);
        if (3 * size <= later) begin = at - 1;
        later += size;
    }
    if (begin == runs.size()) return;
    auto merged =
        std::make_shared<const Runs>(runs.begin() + static_cast<std::ptrdiff_t>(begin), runs.end());
    merges_.push_back(
        {begin,
         runs.size(),
         Cursor{{.runs = std::move(merged)}},
         {disk_, path_of({ranges_[begin].first, ranges_.back().last}), value_bytes_}});
}

void Index::advance_merges(std::size_t entries) {
    for (begin_merge_if_due(); entries > 0 && !merges_.empty(); --entries) {
        auto& [begin, end, cursor, writer] = merges_.back();
        if (const auto entry = cursor.next()) {
            // An erased key must hide its entries in older runs.
            if (!entry->value.empty() || begin > 0) writer.add(*entry);
            continue;
        }
        writer.finish((*version_.runs)[end - 1]->mark());
        const auto old = ranges_;
        replace_runs(begin, end, {old[begin].first, old[end - 1].last});
        for (auto run = begin; run < end; ++run) disk_.remove(path_of(old[run]));
        merges_.pop_back();
        begin_merge_if_due();
    }
}

void Index::clear() {
    merges_.clear();
    ranges_.clear();
    version_ = {};
    unsaved_ = checked_run_ = checked_bytes_ = 0;
    remove_unused_files();
}

bool Index::check_next_part() {
    if (checked_run_ >= ranges_.size()) {
        checked_run_ = checked_bytes_ = 0;
        return true;
    }
    // After damage, the next call continues with the next run.
    const auto& run = *(*version_.runs)[checked_run_++];
    checked_bytes_ = run.check_part(std::exchange(checked_bytes_, 0));
    if (checked_bytes_ > 0) --checked_run_;
    return false;
}

}  // namespace hash_index
