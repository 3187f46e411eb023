// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace registers {

struct RunningNumber {
    std::string year;
    std::int64_t number = 0;
};

/// `pattern` is like `TR-{year}-{0000}`, and `key` has no organisation before it.
std::optional<RunningNumber> read_running_number(std::string pattern, std::string_view key);
/// Requires: `lang::is_number_pattern`.
std::string spell_running_number(std::string pattern, const RunningNumber& number);

}  // namespace registers
