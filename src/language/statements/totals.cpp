// SPDX-License-Identifier: Apache-2.0
#include "statements/totals.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "registers/schema.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

/// 10,000,000 numbers of 18 digits need more than 64 bits.
__extension__ typedef __int128 WideSum;  // NOLINT: -Wpedantic rejects `using` here

/// Returns 0 for an integer, and nothing if the values are no numbers.
std::optional<int> count_decimals(const Json& stored_schema) {
    const auto schema = contract::plain_schema(stored_schema).value_or(stored_schema);
    if (loose::text_or_empty(schema, "type") == "integer") return 0;
    const auto format = contract::Format::of_schema(schema);
    if (!format || format->kind != contract::Format::Kind::decimal) return std::nullopt;
    return format->decimals;
}

/// Returns the cell in units of its last digit, or nothing if it is missing.
std::optional<std::int64_t> read_units(const Record& row, const std::string& member, int decimals) {
    const Json* stored = row.is_object ? row.members.find(member) : nullptr;
    if (stored == nullptr || (stored->array() != nullptr && stored->array()->empty())) return 0;
    const Json& value = row.reveal(*stored);
    if (value.is_null() && !stored->is_null()) return 0;
    if (decimals == 0 && value.integer() != nullptr) return *value.integer();
    if (decimals == 0 || value.string() == nullptr) return std::nullopt;
    return contract::parse_decimal(*value.string(), decimals);
}

std::string write_sum(WideSum units, int decimals) {
    auto digits = fmt::format("{:0>{}}", units < 0 ? -units : units, decimals + 1);
    if (decimals > 0) digits.insert(digits.end() - decimals, '.');
    return units < 0 ? '-' + digits : digits;
}

}  // namespace

std::vector<Total> add_up(const Scope& scope, const Rows& rows) {
    std::vector<Total> totals;
    for (const auto& [member, schema] :
         registers::list_member_schemas(loose::member_or_null(scope.declaration, "schema"))) {
        const auto decimals = count_decimals(schema);
        if (!decimals || member == "revision" ||
            std::ranges::count(scope.description.key, member) > 0)
            continue;
        auto& total = totals.emplace_back(Total{member, {}});
        WideSum sum = 0;
        for (const auto& row : rows) {
            const auto units = read_units(row.second, member, *decimals);
            sum += units.value_or(0);
            total.missing += units ? 0 : 1;
        }
        if (total.missing == 0) total.sum = write_sum(sum, *decimals);
    }
    return totals;
}

}  // namespace statements
