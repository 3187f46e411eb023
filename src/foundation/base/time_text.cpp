// SPDX-License-Identifier: Apache-2.0
#include "base/time_text.hpp"

#include <fmt/core.h>

namespace base {

std::string utc_text(Time time) {
    const auto second = ((time.seconds % 86'400) + 86'400) % 86'400;
    // These years begin on 1 March, so that the leap day comes last.  400 years have 146,097 days.
    const auto days = ((time.seconds - second) / 86'400) + 719'468;  // since 1 March of the year 0
    const auto in_era = days % 146'097;
    const auto years = (in_era - (in_era / 1'460) + (in_era / 36'524) - (in_era / 146'096)) / 365;
    const auto in_year = in_era - ((365 * years) + (years / 4) - (years / 100));
    const auto months = ((5 * in_year) + 2) / 153;
    const auto day = in_year - (((153 * months) + 2) / 5) + 1;
    const auto year = (days / 146'097 * 400) + years + (months >= 10 ? 1 : 0);
    return fmt::format("{}-{:02}-{:02}T{:02}:{:02}:{:02}Z", year, ((months + 2) % 12) + 1, day,
                       second / 3'600, second / 60 % 60, second % 60);
}

std::string readable_time(Time time) {
    auto text = utc_text(time);
    text[text.find('T')] = ' ';
    return text.replace(text.size() - 1, 1, " UTC");
}

std::string readable_minute(Time time) {
    auto text = readable_time(time);
    return text.erase(text.rfind(':'), 3);
}

std::string duration_text(std::int64_t seconds) {
    if (seconds < 120) return fmt::format("{} s", seconds);
    if (seconds < 7'200) return fmt::format("{} min", seconds / 60);
    if (seconds < 172'800) return fmt::format("{} h", seconds / 3'600);
    return fmt::format("{} days", seconds / 86'400);
}

}  // namespace base
