// SPDX-License-Identifier: Apache-2.0
#include "backup/snapshots.hpp"

#include <algorithm>
#include <charconv>
#include <ranges>
#include <utility>

#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "client/errors.hpp"

namespace backup {

namespace {

constexpr int kAlwaysKept = 3;
constexpr std::int64_t kTagNumberMax = std::int64_t{1} << 37;  // as a time, it is in the year 6325

std::string day_of(const Snapshot& snapshot) { return name_day(snapshot.time); }

}  // namespace

std::string find_tag(const std::vector<std::string>& tags, const std::string& name) {
    for (const auto& tag : tags)
        if (tag.starts_with(name + '=')) return tag.substr(name.size() + 1);
    return {};
}

std::int64_t find_number_tag(const std::vector<std::string>& tags, const std::string& name) {
    const auto digits = find_tag(tags, name);
    std::int64_t number = -1;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return number > kTagNumberMax ? -1 : number;
}

std::string name_day(base::Time time) { return base::utc_text(time).substr(0, 10); }

base::Json parse_restic_list(std::string_view json) {
    auto list = base::parse_json(json);
    if (!list) throw client::RefusedError{"The list of snapshots from restic cannot be read."};
    return std::move(*list);
}

std::string write_tags(const Snapshot& snapshot) {
    return std::string{kSnapshotTag} + ",number=" + std::to_string(snapshot.number) +
           ",time=" + std::to_string(snapshot.time.seconds) + ",sheet=" + snapshot.sheet +
           ",writer=" + snapshot.writer + ",days=" + std::to_string(snapshot.days);
}

Snapshots parse_snapshots(std::string_view json) {
    const auto list = parse_restic_list(json);
    Snapshots snapshots;
    for (const auto& item : base::loose::items_or_none(list)) {
        const auto tags = base::loose::list_texts(item, "tags");
        const Snapshot snapshot{base::loose::text_or_empty(item, "id"),
                                find_number_tag(tags, "number"),
                                {find_number_tag(tags, "time")},
                                find_tag(tags, "sheet"),
                                find_tag(tags, "writer"),
                                find_number_tag(tags, "days"),
                                std::ranges::count(tags, kDamagedTag) > 0};
        if (std::ranges::count(tags, kSnapshotTag) > 0 && base::hash_from_hex(snapshot.id) &&
            snapshot.number >= 0 && snapshot.time.seconds >= 0 && snapshot.days >= 0)
            snapshots.push_back(snapshot);
    }
    std::ranges::stable_sort(snapshots, {}, &Snapshot::number);
    return snapshots;
}

Snapshots find_expired(const Snapshots& all, base::Time now, std::int64_t days) {
    Snapshots expired;
    for (int good = 0; const auto& snapshot : all | std::views::reverse) {
        if (!snapshot.is_damaged && ++good <= kAlwaysKept) continue;
        if (days > 0 && now.seconds - snapshot.time.seconds > days * 86'400)
            expired.insert(expired.begin(), snapshot);
    }
    return expired;
}

bool has_other_writer(const Snapshots& all, const std::string& writer) {
    return std::ranges::count(all, writer, &Snapshot::writer) > 0 && all.back().writer != writer;
}

Snapshot choose_snapshot(Snapshots all, const std::string& sheet, const std::string& day) {
    if (all.empty()) throw client::RefusedError{"This place has no backup yet."};
    if (!day.empty() && day < day_of(all.front()))
        throw client::RefusedError{"The oldest backup is from " + day_of(all.front()) + '.'};
    std::erase_if(all, [&](const Snapshot& one) { return !day.empty() && day_of(one) > day; });
    auto newest = all.back();
    std::erase_if(all, [&](const Snapshot& one) { return one.sheet != sheet; });
    if (!day.empty())
        return !all.empty() && day_of(all.back()) == day_of(newest) ? all.back() : newest;
    if (newest.sheet == sheet) return newest;
    throw client::RefusedError{"The newest backup, from " + base::readable_minute(newest.time) +
                               ", belongs to another recovery sheet of this node. Use that sheet." +
                               (all.empty() ? ""
                                            : " For the last backup of this one, pass --day " +
                                                  day_of(all.back()) + " to `jotchain restore`.")};
}

}  // namespace backup
