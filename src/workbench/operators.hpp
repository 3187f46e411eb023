// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <string>

#include "workbench/test_values.hpp"

namespace workbench {

/// A value of a test, or why there is none.
using Computed = std::expected<Value, std::string>;

/// Computes a comparison, or one of `+ - * / %`.
Computed apply_operator(const std::string& symbol, const Value& left, const Value& right);
/// Computes `round(number, decimals)`.
Computed round_number(const Value& number, const Value& decimals);
/// Refuses a number that no record could contain.
Computed make_number(std::optional<std::int64_t> units, int decimals);

}  // namespace workbench
