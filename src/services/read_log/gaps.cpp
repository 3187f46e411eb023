// SPDX-License-Identifier: Apache-2.0
#include "read_log/gaps.hpp"

#include <ranges>

#include "base/loose_json.hpp"
#include "read_log/day_files.hpp"

namespace read_log {

std::string write_gap_line(const Gap& gap, base::Time now) {
    auto line = base::Json::object(
        {{"at", now.seconds}, {"unrecorded", gap.unrecorded}, {"until", gap.until.seconds}});
    if (gap.from.seconds > 0) line.set("from", gap.from.seconds);
    if (gap.is_restore) line.set("restored", true);
    return base::write_json(line) + '\n';
}

std::optional<Gap> parse_gap_line(std::string_view line) {
    using base::loose::number_or;
    if (line.ends_with("\"}\n")) return std::nullopt;  // a read ends with its way
    const auto time = read_line_time(line);
    const auto json = base::parse_json(line);
    if (!time || !json || json->find("unrecorded") == nullptr) return std::nullopt;
    // Release 0.5.0 wrote only the time at which it could write again.
    return Gap{{number_or(*json, "from", 0)},
               {number_or(*json, "until", time->seconds)},
               number_or(*json, "unrecorded", 0),
               json->find("restored") != nullptr};
}

base::Time find_last_line_time(const std::string& home, base::Time now) {
    const auto days = list_days(home);
    for (const auto day : days | std::views::reverse) {
        if (day > day_of(now)) continue;
        const auto file = open_day_file(home, day);
        for (auto end = file.is_open() ? measure_file(file) : 0; end > 0;) {
            const auto begin = find_line_start(file, end - 1);
            if (const auto time = read_line_time(read_range(file, begin, end));
                time && *time <= now)
                return *time;
            end = begin;
        }
    }
    return {};
}

bool has_unfinished_write(const std::string& home, base::Time now) {
    auto days = list_days(home);
    std::erase_if(days, [now](std::int64_t day) { return day > day_of(now); });
    if (days.empty()) return false;
    const auto file = open_day_file(home, days.back());
    return file.is_open() && !ends_with_line(file);
}

}  // namespace read_log
