// SPDX-License-Identifier: Apache-2.0
// Calculations with times, and with amounts such as `2 hours` or `12 months`.  Like those in
// quantities.hpp, each function rewrites a checked expression into calculations with integers.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <vector>

#include "lang/cursor.hpp"
#include "lang/registers/source_writer.hpp"

namespace lang {

/// Consumes a word such as `day` or `hours`, if one is next.
TimeUnit parse_time_unit(Cursor& cursor);
/// Each returns 0 if the unit is no fixed number of them.
std::int64_t count_seconds(TimeUnit unit);
std::int64_t count_months(TimeUnit unit);

/// Computes `day + n months` as a contract does, in days since 1970.  Gives the last day of a month
/// that has no such day, and nothing outside the years 1 to 9999.
std::optional<std::int64_t> add_months(std::int64_t days, std::int64_t months);

inline constexpr const char* kTimeUnitHint =
    "write `now + 2 hours` for a time, and `day + 30 days` or `day + 12 months` for a date";

/// Checks the sum or difference of a date or a time, and an amount that has this unit.
std::expected<Type, Diagnostic> check_shift(Expr& binary, TimeUnit unit);
/// Checks `date(time)` or `time(date)`.
std::expected<Type, Diagnostic> check_time_conversion(Expr& call, UtcOffset offset);

/// Writes the function that adds months to a date, if one of these functions needs it.
void write_month_function(const std::vector<Function>& functions, const File& file,
                          SourceWriter& out);

}  // namespace lang
