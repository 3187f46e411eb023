// SPDX-License-Identifier: Apache-2.0
// The words and the figures of totals and of footnotes.
#pragma once
#include <string_view>

#include "sheets/rows.hpp"
#include "tables/fields/local_numbers.hpp"

namespace tables {

/// Returns true for `Total` and `Summe`.
bool is_total_label(std::string_view cell);
/// Returns true for `Sum of hours`.
bool begins_like_total(std::string_view cell);
/// Returns true for `March total` and `Jahressumme`.
bool hints_at_total(std::string_view cell);
/// Returns true for these too, and for `Class average` and `Points possible`, but not for `Max
/// Berg`.
bool names_statistic(std::string_view cell);
/// Returns true for `* Part time` and `Source: registry`.
bool begins_like_remark(std::string_view cell);

/// Returns 0 for a cell without a number.
double read_figure(const sheets::Cell& cell, DecimalMark mark);

}  // namespace tables
