// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/request_checks.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "lang/utc_offset.hpp"

namespace tables::request_checks {

using base::Json;

void check_members(const Json& request, std::string_view schema,
                   const std::map<std::string_view, Check>& checks) {
    for (const auto& [name, value] : base::loose::members_or_none(request))
        if (!checks.contains(name) || !checks.at(name)(value))
            throw client::UsageError{fmt::format(
                "The member `{:.64}` is unknown, or has a wrong value. /v1/openapi.json "
                "describes this request as {}.",
                name, schema)};
}

bool is_flag(const Json& value) { return value.boolean() != nullptr; }

bool is_object(const Json& value) { return value.members() != nullptr; }

bool is_text(const Json& value) { return value.string() != nullptr; }

bool is_utc_offset(const Json& value) {
    return value.integer() != nullptr && std::abs(*value.integer()) <= lang::kUtcOffsetMinutesMax;
}

bool are_texts(const Json& value) {
    return value.array() != nullptr && std::ranges::all_of(*value.array(), is_text);
}

bool are_names(const Json& value) {
    constexpr std::size_t kNamesMax = 1'000;
    return are_texts(value) && value.array()->size() <= kNamesMax;
}

}  // namespace tables::request_checks
