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

void visit_restic_list(const Source& list, const std::function<void(const base::Json&)>& visit) {
    constexpr std::size_t kPieceBytes = 64 << 10;
    constexpr std::size_t kItemBytesMax = 1 << 20;
    const auto refuse = [] {
        throw client::RefusedError{"The list of snapshots from restic cannot be read."};
    };
    std::string item;
    int depth = 0;
    bool is_in_string = false;
    bool is_escaped = false;
    for (auto piece = list(kPieceBytes); !piece.empty(); piece = list(kPieceBytes))
        for (const char letter : piece) {
            if (depth == 0 && letter != '{') continue;
            item += letter;
            if (item.size() > kItemBytesMax) refuse();
            if (std::exchange(is_escaped, false)) continue;
            is_escaped = letter == '\\';
            if (letter == '"') is_in_string = !is_in_string;
            if (is_in_string) continue;
            if (letter == '{') ++depth;
            if (letter != '}' || --depth > 0) continue;
            const auto json = base::parse_json(std::exchange(item, {}));
            if (!json) refuse();
            visit(*json);
        }
    if (depth > 0) refuse();
}

std::string write_tags(const Snapshot& snapshot) {
    return std::string{kSnapshotTag} + ",number=" + std::to_string(snapshot.number) +
           ",time=" + std::to_string(snapshot.time.seconds) + ",sheet=" + snapshot.sheet +
           ",writer=" + snapshot.writer + ",days=" + std::to_string(snapshot.days) +
           snapshot.step.write_tags() +
           (snapshot.last_increment.empty() ? "" : ",increment=" + snapshot.last_increment) +
           (snapshot.is_shared ? ",shared" : "");
}

Snapshots parse_snapshots(const Source& list) {
    Snapshots snapshots;
    visit_restic_list(list, [&](const base::Json& item) {
        const auto tags = base::loose::list_texts(item, "tags");
        const Snapshot snapshot{base::loose::text_or_empty(item, "id"),
                                find_number_tag(tags, "number"),
                                {find_number_tag(tags, "time")},
                                find_tag(tags, "sheet"),
                                find_tag(tags, "writer"),
                                find_number_tag(tags, "days"),
                                std::ranges::contains(tags, kDamagedTag),
                                Step::read_tags(tags),
                                find_tag(tags, "increment"),
                                std::ranges::contains(tags, "shared")};
        if (std::ranges::contains(tags, kSnapshotTag) && base::hash_from_hex(snapshot.id) &&
            snapshot.number >= 0 && snapshot.time.seconds >= 0 && snapshot.days >= 0)
            snapshots.push_back(snapshot);
    });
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

bool has_other_writer(const Snapshots& all, const std::string& writer, const OwnSteps& steps) {
    if (!std::ranges::contains(all, writer, &Snapshot::writer)) return false;
    const auto& newest = all.back();
    if (newest.writer != writer) return true;
    if (newest.step.name.empty() || steps.is_latest(newest.step)) return false;
    // After a repair, or on an older disk at the same place, an earlier one of its own is the
    // newest.
    return std::ranges::any_of(all, [&](const Snapshot& one) {
        return one.writer == writer && (steps.is_latest(one.step) || steps.is_rival(one.step));
    });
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
