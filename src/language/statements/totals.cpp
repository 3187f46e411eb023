// SPDX-License-Identifier: Apache-2.0
#include "statements/totals.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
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

/// A member that can have the value of a column.
struct Addend {
    std::string member;
    std::optional<int> decimals;
};

std::optional<std::int64_t> parse_units(const Json& value, int decimals) {
    if (decimals == 0 && value.integer() != nullptr) return *value.integer();
    if (decimals == 0 || value.string() == nullptr) return std::nullopt;
    return contract::parse_decimal(*value.string(), decimals);
}

/// Returns the cell in units of its last digit, or nothing if it is missing.
std::optional<WideSum> read_units(const Record& row, const std::vector<Addend>& addends,
                                  int decimals) {
    for (const auto& addend : addends) {
        const Json* stored = row.is_object ? row.stored().find(addend.member) : nullptr;
        if (is_empty_cell(stored)) continue;
        const Json& value = row.reveal(*stored);
        if (value.is_null() && !stored->is_null()) continue;
        if (!addend.decimals || *addend.decimals > decimals) return std::nullopt;
        const auto units = parse_units(value, *addend.decimals);
        if (!units) return std::nullopt;
        WideSum scaled = *units;
        for (int place = *addend.decimals; place < decimals; ++place) scaled *= 10;
        return scaled;
    }
    return WideSum{0};
}

/// Returns the members of each column, with its own one first.
std::map<std::string, std::vector<Addend>> list_addends(const Scope& scope) {
    std::map<std::string, std::vector<Addend>> columns;
    for (const auto& [member, schema] : registers::list_member_schemas(scope.description.schema)) {
        const auto column = scope.versions.find_column(member);
        auto& addends = columns[column];
        addends.insert(column == member ? addends.begin() : addends.end(),
                       Addend{member, count_decimals(schema)});
    }
    return columns;
}

struct ColumnSum {
    Total total;
    std::vector<Addend> addends;
    int decimals = 0;
    bool is_computed = false;
    WideSum sum = 0;

    void add(const Record& row) {
        auto units = read_units(row, addends, decimals);
        if (row.vacancies.contains(total.member) || (is_computed && row.is_outdated)) units.reset();
        sum += units.value_or(0);
        total.missing += units ? 0 : 1;
    }
};

std::string write_sum(WideSum units, int decimals) {
    auto digits = fmt::format("{:0>{}}", units < 0 ? -units : units, decimals + 1);
    if (decimals > 0) digits.insert(digits.end() - decimals, '.');
    return units < 0 ? '-' + digits : digits;
}

}  // namespace

std::vector<Total> add_up(const Scope& scope, const Rows& rows) {
    std::vector<ColumnSum> columns;
    for (const auto& [member, addends] : list_addends(scope)) {
        const auto decimals = addends.front().decimals;
        if (!decimals || addends.front().member != member || member == "revision" ||
            std::ranges::contains(scope.description.key, member))
            continue;
        columns.push_back({Total{member, {}, 0, scope.versions.name_column(member)}, addends,
                           *decimals, scope.versions.has_formula(member)});
    }
    if (columns.empty()) return {};
    rows.for_each([&](const std::string& /*key*/, const Record& row) {
        for (auto& column : columns) column.add(row);
    });
    std::vector<Total> totals;
    for (const auto& column : columns) {
        auto& total = totals.emplace_back(column.total);
        if (total.missing == 0) total.sum = write_sum(column.sum, column.decimals);
    }
    return totals;
}

}  // namespace statements
