// SPDX-License-Identifier: Apache-2.0
// How people in different countries write numbers, months and the names of columns.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace text {

/// Returns only the letters and digits, in lower case and without accents.  So `Prénom:` and
/// `PRENOM` give the same result.
std::string fold_name(std::string_view utf8);

/// Replaces the digits of all scripts, and all forms of spaces, dashes, apostrophes and marks in
/// numbers, by those of ASCII.  Removes invisible characters.
std::string to_ascii_numerals(std::string_view utf8);

struct MonthMeaning {
    int month = 0;                // from 1
    std::uint64_t languages = 0;  // one bit for each language in which the name means this month
};
/// Returns the months that have this name or abbreviation, which must be a result of `fold_name`.
/// There can be several: `listopad` is October in Croatian, and November in Polish.
std::vector<MonthMeaning> find_months(const std::string& folded);
/// The name must be a result of `fold_name`.
bool is_weekday(const std::string& folded);

}  // namespace text
