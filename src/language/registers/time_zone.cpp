// SPDX-License-Identifier: Apache-2.0
#include "registers/time_zone.hpp"

#include "base/loose_json.hpp"
#include "text/time_zones.hpp"

namespace registers {

namespace loose = base::loose;

bool is_zone_name(std::string_view name) {
    return (name == "UTC" || name.contains('/')) && text::find_time_zone(name);
}

std::string read_time_zone(const base::Json& contract) {
    const auto& labels = loose::members_or_none(
        loose::part_or_null(contract, {"description", "labels", kZoneLanguage}));
    const auto* name = labels.empty() ? nullptr : labels.front().value.string();
    return name != nullptr && is_zone_name(*name) ? *name : "";
}

std::string find_time_zone(const base::Json::Array& contracts, const std::string& collection) {
    std::string zone;
    for (const auto& contract : contracts) {
        if (loose::member_or_null(contract, "collections").find(collection) == nullptr) continue;
        zone = read_time_zone(contract);
        if (contract.find("retired") == nullptr) break;
    }
    return zone;
}

}  // namespace registers
