// SPDX-License-Identifier: Apache-2.0
// Finds the pattern of an office's own numbers, such as INV-1001 or 2027/17.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string>

namespace design {

struct NumberSeries {
    std::string pattern;     // as after `number` in a source; empty if all values are integers
    std::string next;        // the number that follows the highest one
    std::size_t others = 0;  // how many values do not have the pattern
    /// At least half of the numbers from the lowest to the highest one of each year are in use.
    bool is_dense = false;
    bool has_zero = false;  // it is among `others`, because no contract gives that number
};

/// Returns nullopt unless more than half of the values have one pattern.  Empty values do not
/// count. If the pattern has a year, `next` is of `year`.
std::optional<NumberSeries> find_series(std::span<const std::string> values, int year);

/// Whether most values have many digits and lie far apart, as the numbers of people and phones do.
bool are_long_and_sparse(std::span<const std::string> values);

}  // namespace design
