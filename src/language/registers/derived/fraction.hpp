// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace registers {

enum class Rounding : std::uint8_t {
    nearest,  // halves go away from zero
    away_from_zero,
    towards_zero,
    floor,
};

/// A number in a formula.  It is exact while its numerator and denominator have 36 digits.  Beyond
/// that, as in a sum of many different quotients, it keeps 18 significant digits.  From 10^36 on it
/// is too large, as is each result that it goes into.
class Fraction {
  public:
    Fraction() = default;
    /// Requires: the denominator is positive.
    explicit Fraction(std::int64_t numerator, std::int64_t denominator = 1)
        : numerator_{numerator}, denominator_{denominator} {}
    /// Reads a number such as `-1.50` or `7`, with at most 36 digits.
    static std::optional<Fraction> parse(std::string_view text);

    [[nodiscard]] bool is_too_large() const { return denominator_ == 0; }
    [[nodiscard]] int sign() const { return numerator_ < 0 ? -1 : numerator_ > 0 ? 1 : 0; }
    [[nodiscard]] Fraction round(Rounding rounding) const;
    /// Returns nothing if the rounded number has more than 18 digits.
    [[nodiscard]] std::optional<std::int64_t> to_integer(Rounding rounding) const;

    Fraction operator-() const;
    Fraction operator+(const Fraction& other) const;
    Fraction operator-(const Fraction& other) const { return *this + -other; }
    Fraction operator*(const Fraction& other) const;
    /// A division by zero is too large.
    Fraction operator/(const Fraction& other) const;

  private:
    __extension__ using Wide = __int128;
    static constexpr Wide kNarrowLimit = 1'000'000'000'000'000'000;
    static constexpr Wide kWideLimit = kNarrowLimit * kNarrowLimit;

    static Wide find_common_divisor(Wide a, Wide b);
    static Fraction make(Wide numerator, Wide denominator);
    static Fraction approximate(long double number);
    [[nodiscard]] long double to_floating() const;

    Wide numerator_ = 0;
    Wide denominator_ = 1;
};

}  // namespace registers
