// SPDX-License-Identifier: Apache-2.0
#include "text/time_zones.hpp"

#include <unicode/strenum.h>
#include <unicode/timezone.h>

#include <memory>
#include <string>

#include "text/strings_icu.hpp"

namespace text {

namespace {

constexpr std::size_t kZoneNameBytesMax = 64;

}  // namespace

bool has_form_of_zone_name(std::string_view name) {
    return name == "UTC" || (name.contains('/') && name.size() <= kZoneNameBytesMax);
}

TimeZone find_icu_zone(std::string_view name) {
    if (name.starts_with("UTC+") || name.starts_with("UTC-")) name.remove_prefix(3);
    const bool is_offset = name.starts_with('+') || name.starts_with('-');
    if (name.size() > kZoneNameBytesMax || !(is_offset || has_form_of_zone_name(name))) return {};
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

std::vector<std::string> list_icu_zones() {
    const std::unique_ptr<icu::StringEnumeration> listed{
        call_icu([](UErrorCode* status) { return icu::TimeZone::createEnumeration(*status); })};
    std::vector<std::string> names;
    while (const auto* name = call_icu([&](UErrorCode* status) { return listed->snext(*status); }))
        names.push_back(to_utf8(*name));
    return names;
}

std::vector<std::string> list_icu_aliases(std::string_view name) {
    const auto id = from_utf8(name);
    std::vector<std::string> aliases;
    const auto count = icu::TimeZone::countEquivalentIDs(id);
    aliases.reserve(static_cast<std::size_t>(count));
    for (std::int32_t index = 0; index < count; ++index)
        aliases.push_back(to_utf8(icu::TimeZone::getEquivalentID(id, index)));
    return aliases;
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
