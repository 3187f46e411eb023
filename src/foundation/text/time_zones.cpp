// SPDX-License-Identifier: Apache-2.0
#include "text/time_zones.hpp"

#include <unicode/timezone.h>

#include <memory>
#include <string>

#include "text/strings_icu.hpp"

namespace text {

TimeZone find_time_zone(std::string_view name) {
    constexpr std::size_t kNameBytesMax = 64;
    if (name.starts_with("UTC+") || name.starts_with("UTC-")) name.remove_prefix(3);
    const bool is_offset = name.starts_with('+') || name.starts_with('-');
    // ICU also knows abbreviations, but its BST is Bangladesh, and its CST is Chicago.
    if (name.size() > kNameBytesMax || !(is_offset || name == "UTC" || name.contains('/')))
        return {};
    const std::shared_ptr<const icu::TimeZone> zone{
        icu::TimeZone::createTimeZone(from_utf8((is_offset ? "GMT" : "") + std::string{name}))};
    if (!zone || *zone == icu::TimeZone::getUnknown()) return {};
    return [zone](std::int64_t instant) {
        return call_icu([&](UErrorCode* status) {
            std::int32_t standard_ms = 0;
            std::int32_t summer_ms = 0;
            zone->getOffset(static_cast<UDate>(instant) * 1000, 0, standard_ms, summer_ms, *status);
            return std::int64_t{(standard_ms + summer_ms) / 1000};
        });
    };
}

std::vector<std::int64_t> list_instants(const TimeZone& zone, std::int64_t local_time) {
    constexpr std::int64_t kDay = 86'400;  // no offset is larger
    std::vector<std::int64_t> instants;
    for (const auto near : {local_time - kDay, local_time + kDay}) {
        const auto instant = local_time - zone(near);
        if (instant + zone(instant) == local_time && (instants.empty() || instants[0] != instant))
            instants.push_back(instant);
    }
    return instants;
}

}  // namespace text
