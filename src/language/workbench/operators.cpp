// SPDX-License-Identifier: Apache-2.0
#include "workbench/operators.hpp"

#include <algorithm>

#include "contract/formats.hpp"
#include "lang/registers/times.hpp"

namespace workbench {

namespace {

constexpr std::size_t kJoinedBytesMax = std::size_t{64} * 1024;

Computed apply_order(const std::string& symbol, const Value& left, const Value& right) {
    const bool has_time = left.kind == Value::Kind::time || right.kind == Value::Kind::time;
    const auto order =
        has_time ? compare(read_time(left).value_or(left), read_time(right).value_or(right))
                 : compare(left, right);
    if (order == std::partial_ordering::unordered)
        return std::unexpected{"both sides of `" + symbol + "` must be numbers, or both dates"};
    if (std::is_eq(order)) return Value::of_json(symbol.ends_with('='));
    return Value::of_json(std::is_lt(order) == symbol.starts_with('<'));
}

Computed apply_to_time(const std::string& symbol, const Value& time, const Value& right,
                       lang::TimeUnit unit) {
    if (symbol == "-" && right.kind == Value::Kind::time)
        return Value::of_number(time.word - right.word);
    const auto seconds = lang::count_seconds(unit);
    if ((symbol != "+" && symbol != "-") || !right.is_integer() || seconds == 0)
        return std::unexpected{"a time needs an amount with a unit, as in `now + 2 hours`"};
    constexpr std::int64_t kAllSeconds = 1'000'000'000'000;
    const auto shift = std::clamp(right.word, -kAllSeconds, kAllSeconds) * seconds;
    const auto result = symbol == "+" ? time.word + shift : time.word - shift;
    if (!contract::write_instant(result))
        return std::unexpected{"this time is not in the years 1 to 9999"};
    return Value::of_time(result);
}

Computed apply_to_date(const std::string& symbol, const Value& date, const Value& right,
                       std::int64_t unit_months) {
    if (symbol == "-" && right.kind == Value::Kind::date)
        return Value::of_number(date.word - right.word);
    if ((symbol != "+" && symbol != "-") || !right.is_integer())
        return std::unexpected{"a test can only add days to a date, or subtract days or a date"};
    const auto amount = symbol == "+" ? right.word : -right.word;
    const auto days =
        unit_months > 0 ? lang::add_months(date.word, amount * unit_months) : date.word + amount;
    if (!days || !contract::write_date(*days))
        return std::unexpected{"this date is not in the years 1 to 9999"};
    return Value::of_date(*days);
}

/// Operands have at most 18 digits, so their sum does not overflow.
Computed apply_to_numbers(const std::string& symbol, const Value& left, const Value& right) {
    if (symbol == "*")
        return make_number(contract::scale_rounded(left.word, right.word, 1),
                           left.decimals + right.decimals);
    const int decimals = std::max(left.decimals, right.decimals);
    if (symbol == "+" || symbol == "-") {
        const auto a = left.with_decimals(decimals);
        const auto b = right.with_decimals(decimals);
        if (!a || !b) return make_number(std::nullopt, decimals);
        return make_number(symbol == "+" ? a->word + b->word : a->word - b->word, decimals);
    }
    if (right.word == 0) return std::unexpected{"division by zero"};
    if (decimals > 0) {
        const int shift = decimals - left.decimals + right.decimals;
        if (symbol == "%") return std::unexpected{"both sides of `%` must be integers"};
        if (shift > contract::kDecimalDigitsMax) return make_number(std::nullopt, decimals);
        return make_number(
            contract::scale_rounded(left.word, contract::power_of_ten(shift), right.word),
            decimals);
    }
    return Value::of_number(symbol == "/" ? left.word / right.word : left.word % right.word);
}

}  // namespace

Computed make_number(std::optional<std::int64_t> units, int decimals) {
    if (decimals > 0 && (!units || !contract::write_decimal(*units, decimals)))
        return std::unexpected{"this number is too long: a decimal has at most 18 digits"};
    if (!units ||
        (decimals == 0 && (*units > base::kJsonIntegerMax || *units < -base::kJsonIntegerMax)))
        return std::unexpected{"this number is too large: records have numbers of at most 53 bits"};
    return Value::of_number(*units, decimals);
}

Computed round_number(const Value& number, const Value& decimals) {
    if (number.kind != Value::Kind::decimal || !decimals.is_integer() || decimals.word < 0 ||
        decimals.word >= contract::kDecimalDigitsMax)
        return std::unexpected{"`round` takes a number, and 0 to 17 decimals"};
    const auto wanted = static_cast<int>(decimals.word);
    return make_number(contract::scale_rounded(number.word, contract::power_of_ten(wanted),
                                               contract::power_of_ten(number.decimals)),
                       wanted);
}

std::optional<Value> read_time(const Value& value) {
    if (value.kind == Value::Kind::time) return value;
    const auto* text = value.plain.string();
    const auto seconds = text != nullptr ? contract::parse_instant(*text) : std::nullopt;
    return seconds ? std::optional{Value::of_time(*seconds)} : std::nullopt;
}

Computed apply_operator(const std::string& symbol, const Value& left, const Value& right,
                        lang::TimeUnit unit) {
    const auto months = left.kind == Value::Kind::date ? lang::count_months(unit) : 0;
    if (unit != lang::TimeUnit::none && unit != lang::TimeUnit::day && months == 0 &&
        left.kind != Value::Kind::time)
        return std::unexpected{lang::kTimeUnitHint};
    if (symbol == "==" || symbol == "!=")
        return Value::of_json(is_equal(left, right) == (symbol == "=="));
    if (symbol.starts_with('<') || symbol.starts_with('>')) return apply_order(symbol, left, right);
    if (left.kind == Value::Kind::date) return apply_to_date(symbol, left, right, months);
    if (left.kind == Value::Kind::time) return apply_to_time(symbol, left, right, unit);
    if (symbol == "+" && left.plain.string() != nullptr && right.plain.string() != nullptr) {
        if (left.size + right.size > kJoinedBytesMax + 2)
            return std::unexpected{"this string is too long"};
        return Value::of_json(*left.plain.string() + *right.plain.string());
    }
    if (left.kind != Value::Kind::decimal || right.kind != Value::Kind::decimal)
        return std::unexpected{"both sides of `" + symbol + "` must be numbers"};
    return apply_to_numbers(symbol, left, right);
}

}  // namespace workbench
