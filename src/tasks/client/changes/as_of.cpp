// SPDX-License-Identifier: Apache-2.0
#include "client/changes/as_of.hpp"

#include <fmt/core.h>

#include <cstdlib>

#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "registers/period.hpp"

namespace client {

std::optional<std::int64_t> AsOf::day() const {
    return time ? std::optional{zone.day_of(*time)} : std::nullopt;
}

std::string AsOf::describe() const {
    if (!time) return fmt::format("block {}", height);
    return fmt::format("{} {} (block {}{})", registers::write_local_time(*time, zone),
                       registers::name_time_zone(zone), height,
                       has_passed ? "" : "; further changes can follow until then");
}

std::string write_zone_parameter(std::optional<lang::UtcOffset> zone) {
    return zone ? "&utc_offset=" + std::to_string(zone->minutes) : "";
}

lang::UtcOffset read_zone(const base::Json& answer) {
    const auto minutes = number_of(answer, "utc_offset");
    if (std::abs(minutes) > lang::kUtcOffsetMinutesMax)
        throw RefusedError{"The node has named a time zone that does not exist."};
    return {minutes};
}

AsOf request_as_of(const Node& node, const std::string& collection, const std::string& moment,
                   std::optional<lang::UtcOffset> zone) {
    const auto page = node.get("/v1/records/" + base::percent_encode(collection) + "?limit=0&at=" +
                               base::percent_encode(moment) + write_zone_parameter(zone));
    const auto& as_of = member_of(page, "as_of");
    const base::Time time{number_of(as_of, "time")};
    return {number_of(page, "height"), time, read_zone(as_of), time < node.clock().now()};
}

}  // namespace client
