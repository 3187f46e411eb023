// SPDX-License-Identifier: Apache-2.0
// The one way from a text to the value of a column or an argument.  It applies all limits, also
// those that no schema states.  The web application and the libraries seal values themselves, so
// they have their own code, which passes the same tests/value_cases.json.
#pragma once
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "base/json.hpp"
#include "contract/schema.hpp"
#include "registers/types/value_type.hpp"
#include "text/time_zones.hpp"

namespace registers {

/// Each caller words a mistake for its own reader.
enum class Mistake : std::uint8_t {
    bad_characters,  // the text is not UTF-8, or has a zero byte
    not_of_type,     // it is not spelt as a date, or as a decimal of the locale
    no_such_day,
    not_of_pattern,  // see TextPattern
    early_year,      // a person's date or time is before the year 1000
    skipped_time,    // the clocks of the zone are put forward over it
    outside_schema,  // by its type, choices, length or range
    too_many_bytes,  // for a private value
};

/// Says who has written a text, and how.
struct Locale {
    /// Both local spellings take the digits of all scripts, a date with dots and its day first, and
    /// a time without a zone.  An import knows many more, and converts them to `stored`.
    enum class Spelling : std::uint8_t { stored, decimal_point, decimal_comma };

    bool is_of_person = true;
    Spelling spelling = Spelling::stored;
    text::TimeZone zone = {};  // a local spelling needs it
};

/// A program can write every value that the ledger takes.
inline Locale make_program_locale() { return {.is_of_person = false}; }

/// `schema` is that of the plain value, and `type` says whether the value is private.  The type can
/// be a date although the schema takes any text.
std::expected<base::Json, Mistake> read_value(const ColumnType& type,
                                              const contract::Schema& schema,
                                              const std::string& text, const Locale& locale);

/// Returns true if the column has addresses, and the text cannot be one, as mailto:ada@example.org.
/// Only a new value is tested, because a record can have such a text already.
bool is_mistyped_address(const ColumnType& type, std::string_view text);

// These are the three steps of `read_value`.  Lists and objects need only the last two, and a
// caller with many values can check them together.

std::expected<base::Json, Mistake> convert_text(const ColumnType& type, const std::string& text,
                                                const Locale& locale);
/// Also checks the ranges of decimals.  Ignores the member `ignored` of the outermost object.
bool fits_schema(const contract::Schema& schema, const base::Json& value,
                 std::string_view ignored = {});
/// Whether the value is small enough to be private.
bool fits_disclosure(const base::Json& value);

/// Converts between the English spelling of a number and that of the locale.
std::string exchange_marks(std::string number, const Locale& locale);

}  // namespace registers
