// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "lang/syntax.hpp"
#include "registers/types/kind.hpp"

namespace workbench {

/// A value in a test.  Unlike JSON, it tells dates, times and decimals from strings.  Copies share
/// their items and members.
struct Value {
    using Kind = registers::Kind;
    /// Members are sorted by name.  Items have no names.
    using Parts = std::vector<std::pair<std::string, Value>>;

    /// A whole number is a `decimal` without decimals, and a value in `plain` is `any`.
    Kind kind = Kind::any;
    base::Json plain = {};  // null, a boolean or a string
    std::int64_t word = 0;  // days or seconds since 1970, or units of the last digit
    int decimals = 0;       // 0 for an integer
    std::shared_ptr<const Parts> parts = {};
    std::size_t size = 1;  // about the bytes of its JSON
    int depth = 0;

    static Value of_number(std::int64_t units, int decimals = 0);
    static Value of_date(std::int64_t days);
    static Value of_time(std::int64_t seconds);
    static Value of_parts(Kind kind, Parts parts);
    /// Reads a decimal with any number of decimals, such as "-1.50".
    static std::optional<Value> of_decimal(std::string_view text);
    /// Strings become dates, times and decimals where the type says so.
    static Value of_json(const base::Json& json, const lang::Type& type = {});

    [[nodiscard]] bool is_integer() const { return kind == Kind::decimal && decimals == 0; }
    [[nodiscard]] bool is_true() const { return plain == base::Json{true}; }
    /// Returns null if this is no record or lacks the member.
    [[nodiscard]] const Value* find(std::string_view name) const;
    /// Returns the same number with these decimals, or nullopt if it would lose a digit.
    [[nodiscard]] std::optional<Value> with_decimals(int wanted) const;

    /// A number gets the decimals of the type, if this is exact.
    [[nodiscard]] base::Json to_json(const lang::Type& type = {}) const;
    /// Returns the literal for the value.
    [[nodiscard]] std::string to_source() const;
};

/// Compares two numbers by value, two dates, or two times.  Other values are unordered.
std::partial_ordering compare(const Value& left, const Value& right);
/// A date, time or decimal also equals a string that spells it, because events have no types.
bool is_equal(const Value& left, const Value& right);

/// Returns the type of the stored records of a collection, in which members may have former names.
lang::Type make_stored_type(const lang::Collection& collection, const lang::File& file);

}  // namespace workbench
