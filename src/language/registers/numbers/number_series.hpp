// SPDX-License-Identifier: Apache-2.0
// Finds the pattern of an office's own numbers, such as INV-1001 or 2027/17.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "registers/numbers/running_number.hpp"

namespace registers {

struct NumberSeries {
    std::string pattern = {};  // as after `number` in a source; empty if all values are integers
    RunningNumber last = {};   // the highest one of the present year, or 0
    std::size_t others = 0;    // how many values do not have the pattern
    /// At least half of the numbers from the lowest to the highest one of each year are in use.
    bool is_dense = false;
    bool has_zero = false;  // it is among `others`, because no contract gives that number
    /// Its fixed part looks like a date, as in INV26-0020, so the next number may be wrong.
    bool looks_dated = false;

    [[nodiscard]] std::string spell_next(std::int64_t steps = 1) const;
};

/// Returns nullopt unless more than half of the values have one pattern.  Empty values do not
/// count.  `year` is the present one.
std::optional<NumberSeries> find_series(std::span<const std::string> values, int year);

struct ContinuedSeries {
    std::vector<std::string> next;
    /// The series looks dated, or most values do not have its pattern.
    bool needs_agreement = false;
};
/// Continues the most frequent pattern, or else counts from 1.  It returns none of the values.
ContinuedSeries continue_series(std::span<const std::string> values, int year, std::size_t count);

}  // namespace registers
