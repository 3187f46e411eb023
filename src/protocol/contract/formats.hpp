// SPDX-License-Identifier: Apache-2.0
// Strings with a meaning: dates, instants, decimals and keys (SPEC 5, Formats).  Each value has
// exactly one spelling, so equal values are equal strings.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace contract {

inline constexpr std::size_t kKeyBytesMax = 128;
inline constexpr int kDecimalDigitsMax = 18;
/// Of a declared type.  A product can have more, up to kDecimalDigitsMax - 1.
inline constexpr int kDeclaredDecimalsMax = 9;
inline constexpr std::int64_t kSecondsPerDay = 86'400;

/// Converts `YYYY-MM-DD`, from the year 1 to 9999, to the days since 1970-01-01, and back.
std::optional<std::int64_t> parse_date(std::string_view text);
std::optional<std::string> write_date(std::int64_t days);

/// Converts `YYYY-MM-DDTHH:MM:SSZ` to the seconds since 1970-01-01 00:00 UTC, and back.
std::optional<std::int64_t> parse_instant(std::string_view text);
std::optional<std::string> write_instant(std::int64_t seconds);

/// Converts a number with exactly `decimals` digits after the point to the units of its last digit,
/// and back: "-1.50" is -150.  Both refuse `decimals` that are not from 1 to 17.
std::optional<std::int64_t> parse_decimal(std::string_view text, std::int64_t decimals);
std::optional<std::string> write_decimal(std::int64_t units, std::int64_t decimals);
/// Requires: the exponent is from 0 to 18.
std::int64_t power_of_ten(int exponent);
/// Returns a * b / divisor, with halves rounded away from zero.  Returns nullopt if the divisor is
/// 0, or if the result does not fit into 64 bits.
std::optional<std::int64_t> scale_rounded(std::int64_t a, std::int64_t b, std::int64_t divisor);

/// Returns true for 1 to 128 bytes of UTF-8 without control characters.
bool is_record_key(std::string_view key);
/// Returns the record key for an array.  Different arrays have different keys.
std::string key_of_parts(const base::Json& parts);

/// The keyword `format` of a schema.
struct Format {
    enum class Kind { text, date, decimal, key, ref, instant, organisation, wallet };
    Kind kind = Kind::text;
    int decimals = 0;             // of a decimal
    std::string collection = {};  // of a ref

    static std::optional<Format> parse(std::string_view name);
    /// Returns nullopt if the schema has no valid format.
    static std::optional<Format> of_schema(const base::Json& schema);
    /// The first protocol version that has this format.
    [[nodiscard]] std::int64_t first_version() const {
        return kind == Kind::instant || kind == Kind::organisation || kind == Kind::wallet ? 3 : 2;
    }
    /// Returns what the value must be, or an empty text if it has this format.
    [[nodiscard]] std::string find_error(std::string_view value) const;
};

}  // namespace contract
