// SPDX-License-Identifier: Apache-2.0
// The range of a decimal in a schema (SPEC 5, Schemas).
//
// It is no consensus rule, so it is in `description`, and `Schema::check` ignores it.  The code
// of a contract checks a public value.  Clients and the receiving node check a private one.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/json.hpp"
#include "base/result.hpp"

namespace contract {

struct DecimalRange {
    int decimals = 1;
    std::int64_t min = 0;  // in units of the last digit
    std::int64_t max = 0;

    /// Returns nothing unless the schema is that of a decimal with a range.  It need not be valid.
    static std::optional<DecimalRange> of_schema(const base::Json& schema);

    [[nodiscard]] std::string write_min() const;
    [[nodiscard]] std::string write_max() const;
    /// Returns `from 1.0 to 5.0`, which is also the description in a schema.
    [[nodiscard]] std::string describe() const;
    /// Returns `decimal(1, 1.0..5.0)`.
    [[nodiscard]] std::string to_source() const;
};

/// Refuses the first decimal in the value that is outside its range, in the way of `Schema::check`.
base::RuleResult<void> check_decimal_ranges(const base::Json& schema, const base::Json& value);

}  // namespace contract
