// SPDX-License-Identifier: Apache-2.0
#include "registers/derived/fraction.hpp"

#include <cmath>
#include <utility>

namespace registers {

Fraction::Wide Fraction::find_common_divisor(Wide a, Wide b) {
    while (b != 0) a = std::exchange(b, a % b);
    return a < 0 ? -a : a;
}

// Small fractions are not reduced: it takes time, and the next operation cannot overflow.
Fraction Fraction::make(Wide numerator, Wide denominator) {
    Fraction result;
    const auto fits = [&](Wide limit) {
        return result.numerator_ > -limit && result.numerator_ < limit &&
               result.denominator_ <= limit;
    };
    result.numerator_ = denominator == 0 ? 1 : numerator;
    result.denominator_ = denominator;
    if (fits(kNarrowLimit)) return result;
    const auto common = find_common_divisor(numerator, denominator);
    result.numerator_ /= common;
    result.denominator_ /= common;
    return fits(kWideLimit) ? result : approximate(result.to_floating());
}

Fraction Fraction::approximate(long double number) {
    if (std::abs(number) >= static_cast<long double>(kWideLimit)) return make(1, 0);
    Fraction result;
    const auto scale = [&] { return number * static_cast<long double>(result.denominator_); };
    while (result.denominator_ < kWideLimit &&
           std::abs(scale()) * 10 < static_cast<long double>(kNarrowLimit))
        result.denominator_ *= 10;
    result.numerator_ = static_cast<Wide>(std::round(scale()));
    return result;
}

long double Fraction::to_floating() const {
    return static_cast<long double>(numerator_) / static_cast<long double>(denominator_);
}

std::optional<Fraction> Fraction::parse(std::string_view text) {
    const bool is_negative = text.starts_with('-');
    if (is_negative) text.remove_prefix(1);
    if (text.empty() || text.ends_with('.')) return std::nullopt;
    Wide units = 0;
    Wide scale = 1;
    bool has_point = false;
    for (const char c : text) {
        if (c == '.' && !std::exchange(has_point, true)) continue;
        units = (units * 10) + (c - '0');
        if (has_point) scale *= 10;
        if (c < '0' || c > '9' || units >= kWideLimit || scale > kWideLimit) return std::nullopt;
    }
    return make(is_negative ? -units : units, scale);
}

Fraction Fraction::round(Rounding rounding) const {
    if (denominator_ <= 1) return *this;
    const Wide whole = numerator_ / denominator_;
    const Wide rest = (numerator_ - (whole * denominator_)) * sign();
    bool grows = false;
    switch (rounding) {
        case Rounding::nearest: grows = rest * 2 >= denominator_; break;
        case Rounding::away_from_zero: grows = rest > 0; break;
        case Rounding::towards_zero: break;
        case Rounding::floor: grows = rest > 0 && sign() < 0; break;
    }
    return make(grows ? whole + sign() : whole, 1);
}

std::optional<std::int64_t> Fraction::to_integer(Rounding rounding) const {
    const auto whole = round(rounding);
    if (whole.is_too_large() || whole.numerator_ * sign() >= kNarrowLimit) return std::nullopt;
    return static_cast<std::int64_t>(whole.numerator_);
}

Fraction Fraction::operator-() const { return make(-numerator_, denominator_); }

Fraction Fraction::operator+(const Fraction& other) const {
    if (is_too_large() || other.is_too_large()) return make(1, 0);
    if (denominator_ == other.denominator_)
        return make(numerator_ + other.numerator_, denominator_);
    const auto common = find_common_divisor(denominator_, other.denominator_);
    Wide left = 0;
    Wide right = 0;
    Wide sum = 0;
    Wide denominator = 0;
    if (__builtin_mul_overflow(numerator_, other.denominator_ / common, &left) ||
        __builtin_mul_overflow(other.numerator_, denominator_ / common, &right) ||
        __builtin_add_overflow(left, right, &sum) ||
        __builtin_mul_overflow(denominator_ / common, other.denominator_, &denominator))
        return approximate(to_floating() + other.to_floating());
    return make(sum, denominator);
}

Fraction Fraction::operator*(const Fraction& other) const {
    if (is_too_large() || other.is_too_large()) return make(1, 0);
    Wide numerator = 0;
    Wide denominator = 0;
    if (__builtin_mul_overflow(numerator_, other.numerator_, &numerator) ||
        __builtin_mul_overflow(denominator_, other.denominator_, &denominator))
        return approximate(to_floating() * other.to_floating());
    return make(numerator, denominator);
}

Fraction Fraction::operator/(const Fraction& other) const {
    if (other.is_too_large()) return other;
    return *this * make(other.denominator_ * other.sign(), other.numerator_ * other.sign());
}

}  // namespace registers
