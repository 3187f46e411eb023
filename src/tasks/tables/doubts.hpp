// SPDX-License-Identifier: Apache-2.0
// A conversion must lose nothing: the cells of a column can be written back from their values,
// apart from the spellings that docs/IMPORT.md lists.  A doubt says that this may not hold for a
// cell. A proposal then keeps the column as text, and an import warns.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>

#include "tables/remark.hpp"

namespace tables {

enum class Doubt : std::uint8_t {
    other_unit,   // 5 g below 5 kg
    percent,      // 12.5%, which is 0.125
    shown_code,   // INV-0001, which is 1
    last_zero,    // 1.1 beside 1.10
    list,         // 2,2 or 101,102 among whole numbers
    short_year,   // 13/05/45, or the version 1.2.10
    time_of_day,  // which a date lacks
    truth_word,   // the countries NO and SI
    range,        // 14:30-05:00, which is read as a time with an offset
};

/// The message begins with `field`.
Remark describe_doubt(Doubt doubt, const std::string& field, std::size_t column);

}  // namespace tables
