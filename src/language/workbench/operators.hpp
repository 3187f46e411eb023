// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <optional>
#include <string>

#include "workbench/test_values.hpp"

namespace workbench {

/// A value of a test, or why there is none.
using Computed = std::expected<Value, std::string>;

/// Computes a comparison, or one of `+ - * / %`.  The unit is that of the right side.
Computed apply_operator(const std::string& symbol, const Value& left, const Value& right,
                        lang::TimeUnit unit = lang::TimeUnit::none);
/// Returns the time that the value is or spells.
std::optional<Value> read_time(const Value& value);
/// Computes `round(number, decimals)`.
Computed round_number(const Value& number, const Value& decimals);
/// Refuses a number that no record could contain.
Computed make_number(std::optional<std::int64_t> units, int decimals);

}  // namespace workbench
