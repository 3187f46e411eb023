// SPDX-License-Identifier: Apache-2.0
#include "registers/period.hpp"

#include <algorithm>
#include <set>

#include "contract/formats.hpp"
#include "registers/types/instant.hpp"

namespace registers {

std::optional<Moment> Moment::parse(std::string_view text) {
    if (const auto day = contract::parse_date(text)) return Moment{*day, true};
    if (const auto second = parse_queried_time(std::string{text})) return Moment{*second, false};
    return std::nullopt;
}

base::Time Moment::first(lang::UtcOffset zone) const {
    return is_day_ ? zone.start_of(value_) : base::Time{value_};
}

base::Time Moment::last(lang::UtcOffset zone) const {
    return {is_day_ ? zone.start_of(value_ + 1).seconds - 1 : value_};
}

lang::UtcOffset choose_utc_offset(const Registers& contracts,
                                  const std::vector<std::string>& collections) {
    std::set<std::int64_t> all;
    std::set<std::int64_t> declaring;
    for (const auto& one : contracts) {
        const auto minutes = one->utc_offset.minutes;
        if (!one->is_retired) all.insert(minutes);
        for (const auto& name : collections)
            if (one->find_table(name) != nullptr) declaring.insert(minutes);
    }
    const auto& offsets = declaring.empty() ? all : declaring;
    return {offsets.size() == 1 ? *offsets.begin() : 0};
}

std::string name_time_zone(lang::UtcOffset zone) {
    return zone.minutes == 0 ? "UTC" : "UTC" + zone.write();
}

std::string write_local_time(base::Time time, lang::UtcOffset zone) {
    constexpr std::int64_t kStartOfYear1 = -62'135'596'800;
    constexpr std::int64_t kEndOfYear9999 = 253'402'300'799;
    auto text = contract::write_instant(
                    std::clamp(time.seconds + (zone.minutes * 60), kStartOfYear1, kEndOfYear9999))
                    .value();
    std::ranges::replace(text, 'T', ' ');
    text.pop_back();
    return text;
}

}  // namespace registers
