// SPDX-License-Identifier: Apache-2.0
#include "backup/increments.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <ranges>
#include <utility>

#include "base/hash.hpp"
#include "base/loose_json.hpp"

namespace backup {

namespace {

Increments list_series(const Increments& all, const Snapshot& backup) {
    const auto name = name_backup(backup);
    Increments series;
    std::ranges::copy_if(all, std::back_inserter(series),
                         [&name](const Increment& one) { return one.base == name; });
    return series;
}

}  // namespace

std::string name_backup(const Snapshot& backup) {
    return backup.writer + '-' + std::to_string(backup.number) + '-' +
           std::to_string(backup.time.seconds);
}

std::string write_tags(const Increment& increment) {
    return std::string{kIncrementTag} + ",base=" + increment.base + ",name=" + increment.name +
           ",after=" + increment.parent + ",order=" + std::to_string(increment.order) +
           ",time=" + std::to_string(increment.time.seconds) + increment.step.write_tags();
}

Increments parse_increments(const Source& list, const IncrementFilter& filter) {
    Increments increments;
    visit_restic_list(list, [&](const base::Json& item) {
        const auto tags = base::loose::list_texts(item, "tags");
        Increment one{.id = base::loose::text_or_empty(item, "id"),
                      .base = find_tag(tags, "base"),
                      .name = find_tag(tags, "name"),
                      .parent = find_tag(tags, "after"),
                      .order = find_number_tag(tags, "order"),
                      .time = {find_number_tag(tags, "time")},
                      .step = Step::read_tags(tags)};
        if (std::ranges::contains(tags, kIncrementTag) && base::hash_from_hex(one.id) &&
            (!filter || filter(one)))
            increments.push_back(std::move(one));
    });
    std::ranges::stable_sort(increments, {},
                             [](const Increment& one) { return std::pair{one.order, one.time}; });
    return increments;
}

Increments find_continuation(const ListSeries& list, const std::string& latest_base,
                             const Snapshots& backups, const Snapshot& chosen,
                             const std::string& day) {
    for (std::size_t age = 0; const auto& backup : backups | std::views::reverse) {
        if (backup.number > chosen.number || backup.writer != chosen.writer) continue;
        if (++age > kWholeSeries && name_backup(backup) != latest_base) continue;
        auto series = list(name_backup(backup));
        std::erase_if(series, [&day](const Increment& one) {
            return !day.empty() && name_day(one.time) > day;
        });
        if (!series.empty() && (backup.id == chosen.id || series.back().time >= chosen.time))
            return series;
        if (!series.empty()) break;
    }
    return {};
}

Increments find_path(const Increments& series, const std::set<std::string>& damaged) {
    std::map<std::string, const Increment*> complete{{"", nullptr}};
    const Increment* last = nullptr;
    for (const auto& one : series)
        if (!damaged.contains(one.id) && complete.contains(one.parent) &&
            complete.emplace(one.name, &one).second)
            last = &one;
    Increments path;
    for (; last != nullptr; last = complete.at(last->parent)) path.push_back(*last);
    std::ranges::reverse(path);
    return path;
}

Increments find_needless(const Increments& all, const Snapshots& kept) {
    std::set<std::string> needed;
    for (std::size_t age = 0; const auto& backup : kept | std::views::reverse) {
        const bool is_recent = ++age <= kWholeSeries;
        for (auto series = list_series(all, backup); !series.empty();) {
            for (const auto& one : is_recent ? series : find_path(series)) needed.insert(one.id);
            const auto day = name_day(series.back().time);
            std::erase_if(series, [&](const Increment& one) { return name_day(one.time) == day; });
        }
    }
    auto needless = all;
    std::erase_if(needless, [&needed](const Increment& one) { return needed.contains(one.id); });
    return needless;
}

}  // namespace backup
