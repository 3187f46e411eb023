// SPDX-License-Identifier: Apache-2.0
#include "backup/lines.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace backup {

namespace {

/// A directory that still runs makes a backup within this time.
constexpr std::int64_t kRecentBackupSeconds = std::int64_t{25} * 3'600;

bool is_successor(const Snapshot& later, const Snapshot& earlier) {
    return later.number > earlier.number && later.writer == earlier.writer &&
           (later.step.name.empty() || later.step.previous == earlier.step.name ||
            later.step.name == earlier.step.name);
}

/// Returns the two newest, each recent one that has seen a rival, and the one before that.
Snapshots list_recent_bases(const Snapshots& backups, const Increment& latest) {
    const auto has_seen_rival = [&](std::size_t index) {
        return index < backups.size() && backups[index].is_shared &&
               backups.back().time.seconds - backups[index].time.seconds <= kRecentBackupSeconds;
    };
    Snapshots bases;
    for (std::size_t index = 0; index < backups.size(); ++index) {
        const auto& one = backups[index];
        const bool is_newest =
            index + kWholeSeries >= backups.size() && one.writer == backups.back().writer;
        const bool is_continued =
            name_backup(one) == latest.base && latest.time > backups.back().time;
        if (is_newest || is_continued || has_seen_rival(index) || has_seen_rival(index + 1))
            bases.push_back(one);
    }
    return bases;
}

/// Returns the last attempt of each step that nothing has followed.
Increments list_heads(const Increments& series, const std::set<std::string>& followed) {
    std::map<std::string, Increment> by_step;
    for (const auto& one : series)
        if (!followed.contains(one.step.name)) by_step[one.step.name] = one;
    Increments heads;
    for (auto& [step, one] : by_step) heads.push_back(std::move(one));
    return heads;
}

Increments find_path_to(Increments series, const Increment& head) {
    series.erase(std::ranges::find(series, head.id, &Increment::id) + 1, series.end());
    return find_path(series);
}

}  // namespace

bool has_fork(const Increments& increments) {
    std::map<std::string, std::string> next;
    return std::ranges::any_of(increments, [&](const Increment& one) {
        const auto& [name, previous] = one.step;
        return !name.empty() && next.emplace(previous, name).first->second != name;
    });
}

std::vector<LineEnd> find_rival_lines(Snapshots backups, const ListSeries& list,
                                      const Increment& latest, const std::string& day) {
    const auto is_later = [&day](const auto& one) {
        return !day.empty() && name_day(one.time) > day;
    };
    std::erase_if(backups, is_later);
    if (backups.empty()) return {};
    const auto bases = list_recent_bases(backups, is_later(latest) ? Increment{} : latest);
    std::vector<Increments> series;
    Increments of_writer;
    std::set<std::string> followed;
    bool has_rival = false;
    for (const auto& base : bases) {
        auto& own = series.emplace_back(list(name_backup(base)));
        std::erase_if(own, is_later);
        for (const auto& one : own)
            if (!one.step.name.empty()) followed.insert(one.step.previous);
        if (!base.last_increment.empty()) followed.insert(base.last_increment);
        const bool is_of_writer = base.writer == backups.back().writer;
        if (is_of_writer) of_writer.insert(of_writer.end(), own.begin(), own.end());
        has_rival |= !is_of_writer ||
                     (base.is_shared &&
                      backups.back().time.seconds - base.time.seconds <= kRecentBackupSeconds);
    }
    if (!has_rival && !has_fork(of_writer)) return {};
    followed.erase("");
    std::vector<LineEnd> ends;
    for (std::size_t index = 0; index < bases.size(); ++index) {
        const auto& base = bases[index];
        const auto heads = list_heads(series[index], followed);
        for (const auto& head : heads) ends.push_back({base, find_path_to(series[index], head)});
        if (heads.empty() && std::ranges::none_of(backups, [&](const Snapshot& one) {
                return is_successor(one, base);
            }))
            ends.push_back({base, find_path(series[index])});
    }
    std::ranges::stable_sort(ends, std::greater{}, &LineEnd::time);
    return ends.size() > 1 ? ends : std::vector<LineEnd>{};
}

}  // namespace backup
