// SPDX-License-Identifier: Apache-2.0
#include "registers/derived/operands.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "contract/formats.hpp"
#include "lang/registers/times.hpp"
#include "text/letter_case.hpp"

namespace registers {

using base::Json;
using lang::Operation;
using lang::TermType;

namespace {

std::optional<std::string> spell_day(const Fraction& days) {
    return days.to_integer(Rounding::floor).and_then(contract::write_date);
}

struct CalendarDay {
    int year = 0;
    int month = 0;
    int day = 0;

    static std::optional<CalendarDay> of(const Fraction& days) {
        const auto date = spell_day(days);
        if (!date) return std::nullopt;
        return CalendarDay{std::stoi(*date), std::stoi(date->substr(5)),
                           std::stoi(date->substr(8))};
    }
};

Operand take_calendar_part(const Fraction& days, int CalendarDay::* part) {
    const auto date = CalendarDay::of(days);
    return date ? Operand{Fraction{(*date).*part}} : Operand::of_mark(Cause::too_large);
}

Operand count_whole_periods(const Fraction& from, const Fraction& to, int months_each) {
    const bool is_reversed = (to - from).sign() < 0;
    const auto first = CalendarDay::of(is_reversed ? to : from);
    const auto last = CalendarDay::of(is_reversed ? from : to);
    if (!first || !last) return Operand::of_mark(Cause::too_large);
    const int months = ((last->year - first->year) * 12) + last->month - first->month -
                       (last->day < first->day ? 1 : 0);
    return {Fraction{(is_reversed ? -months : months) / months_each}};
}

Operand shift_day(const Fraction& start, const Fraction& months, const Fraction& days = {}) {
    const auto day = start.to_integer(Rounding::floor);
    const auto count = months.to_integer(Rounding::towards_zero);
    const auto shifted = day && count ? lang::add_months(*day, *count) : std::nullopt;
    return shifted ? Operand::of_number(Fraction{*shifted} + days)
                   : Operand::of_mark(Cause::too_large);
}

/// The month 13 is in the next year, and the day 0 in the month before.
Operand compose_day(std::span<const Operand> parts) {
    if (!parts[0].is_present()) return {.state = Operand::State::unknown};
    const auto since = [&](std::size_t part, int first) {
        return parts[part].number.round(Rounding::towards_zero) - Fraction{first};
    };
    return shift_day({}, (since(0, 1970) * Fraction{12}) + since(1, 1), since(2, 1));
}

Operand round_to_digits(const Fraction& number, const Fraction& digits, Rounding rounding) {
    const auto count = static_cast<int>(digits.to_integer(rounding).value());
    const auto power = contract::power_of_ten(std::abs(count));
    const auto step = count < 0 ? Fraction{power} : Fraction{1, power};
    return Operand::of_number((number / step).round(rounding) * step);
}

int compare_operands(const Operand& a, const Operand& b) {
    if (a.number.sign() != b.number.sign()) return a.number.sign() - b.number.sign();
    return (a.number - b.number).sign();
}

bool are_equal_operands(const Operand& a, const Operand& b) {
    if (a.is_unknown() || b.is_unknown()) return !a.is_present() && !b.is_present();
    return compare_operands(a, b) == 0 &&
           (a.text == b.text || text::fold_case(a.text) == text::fold_case(b.text));
}

/// One operand with the deciding value is enough, also if the other one is unknown.
Operand join_conditions(const Operand& a, const Operand& b, bool deciding) {
    for (const auto* one : {&a, &b})
        if (!one->is_unknown() && one->is_true() == deciding) return Operand::of_truth(deciding);
    if (a.is_unknown() || b.is_unknown()) return {.state = Operand::State::unknown};
    return Operand::of_truth(!deciding);
}

Operand pick_extreme(const Operand& a, const Operand& b, int direction) {
    return b.is_present() && (!a.is_present() || compare_operands(b, a) * direction > 0) ? b : a;
}

bool takes_unknown_operands(Operation operation) {
    return operation == Operation::either || operation == Operation::both ||
           operation == Operation::equal || operation == Operation::unequal ||
           operation == Operation::exists || operation == Operation::least ||
           operation == Operation::greatest;
}

std::optional<Fraction> read_cell_number(const Json& cell, TermType type, lang::UtcOffset offset) {
    if (type.is(TermType::Kind::boolean) && cell.boolean() != nullptr)
        return Fraction{*cell.boolean() ? 1 : 0};
    if (type.is(TermType::Kind::number) && cell.integer() != nullptr)
        return Fraction{*cell.integer()};
    const auto* spelt = cell.string();
    if (spelt == nullptr) return std::nullopt;
    if (type.is(TermType::Kind::number)) return Fraction::parse(*spelt);
    if (type.is(TermType::Kind::date))
        if (const auto days = contract::parse_date(*spelt)) return Fraction{*days};
    if (type.is(TermType::Kind::time))
        if (const auto seconds = contract::parse_instant(*spelt))
            return Fraction{*seconds + (offset.minutes * 60), contract::kSecondsPerDay};
    return std::nullopt;
}

std::optional<Json> write_cell_number(const Fraction& number, TermType type,
                                      lang::UtcOffset offset) {
    if (type.is(TermType::Kind::date)) return spell_day(number);
    const bool is_time = type.is(TermType::Kind::time);
    const Fraction scale{is_time ? contract::kSecondsPerDay
                                 : contract::power_of_ten(type.decimals)};
    const auto units = (number * scale).to_integer(Rounding::nearest);
    if (!units) return std::nullopt;
    if (is_time) return contract::write_instant(*units - (offset.minutes * 60));
    if (type.decimals > 0) return contract::write_decimal(*units, type.decimals);
    if (std::abs(*units) > base::kJsonIntegerMax) return std::nullopt;
    return Json{*units};
}

}  // namespace

Operand Operand::of_number(const Fraction& number) {
    return number.is_too_large() ? of_mark(Cause::too_large) : Operand{number};
}

Operand Operand::of_empty_cell(TermType type) {
    const bool is_day = type.is(TermType::Kind::date) || type.is(TermType::Kind::time);
    return {.state = is_day ? State::unknown : State::empty};
}

Operand Operand::of_literal(const lang::Term& literal) {
    if (literal.type.is(TermType::Kind::blank)) return {.state = State::unknown};
    if (literal.type.is(TermType::Kind::text) && literal.text.empty())
        return of_empty_cell(literal.type);
    return {Fraction{literal.number, contract::power_of_ten(literal.type.decimals)}, literal.text};
}

Operand Operand::of_cell(const Cell& cell, TermType type, lang::UtcOffset offset) {
    if (!cell) return of_mark(cell.error().cause);
    const auto* spelt = cell->string();
    if (cell->is_null() || (spelt != nullptr && spelt->empty())) return of_empty_cell(type);
    if (type.is(TermType::Kind::text) && spelt != nullptr) return {.text = *spelt};
    const auto read = read_cell_number(*cell, type, offset);
    return read ? Operand{*read} : of_mark(Cause::invalid);
}

Cell Operand::to_cell(TermType type, lang::UtcOffset offset) const {
    if (is_marked()) return std::unexpected{mark};
    if (!is_present()) return Json{};
    if (type.is(TermType::Kind::text)) return Json{text};
    if (type.is(TermType::Kind::boolean)) return Json{is_true()};
    auto cell = write_cell_number(number, type, offset);
    if (!cell) return std::unexpected{Cause::too_large};
    return std::move(*cell);
}

Operand apply_operation(Operation operation, std::span<const Operand> operands) {
    if (std::ranges::any_of(operands, &Operand::is_unknown) && !takes_unknown_operands(operation))
        return {.state = Operand::State::unknown};
    const Operand& left = operands.front();
    const Operand& right = operands.back();
    const Fraction& a = left.number;
    const Fraction& b = right.number;
    if ((operation == Operation::divide || operation == Operation::modulo) && b.sign() == 0)
        return Operand::of_mark(Cause::division_by_zero);
    switch (operation) {
        case Operation::either: return join_conditions(left, right, true);
        case Operation::both: return join_conditions(left, right, false);
        case Operation::invert: return Operand::of_truth(!left.is_true());
        case Operation::exists: return Operand::of_truth(left.is_present());
        case Operation::equal: return Operand::of_truth(are_equal_operands(left, right));
        case Operation::unequal: return Operand::of_truth(!are_equal_operands(left, right));
        case Operation::less: return Operand::of_truth(compare_operands(left, right) < 0);
        case Operation::at_most: return Operand::of_truth(compare_operands(left, right) <= 0);
        case Operation::greater: return Operand::of_truth(compare_operands(left, right) > 0);
        case Operation::at_least: return Operand::of_truth(compare_operands(left, right) >= 0);
        case Operation::add: return Operand::of_number(a + b);
        case Operation::subtract: return Operand::of_number(a - b);
        case Operation::multiply: return Operand::of_number(a * b);
        case Operation::divide: return Operand::of_number(a / b);
        case Operation::modulo: return Operand::of_number(a - (b * (a / b).round(Rounding::floor)));
        case Operation::negate: return Operand::of_number(-a);
        case Operation::absolute: return Operand::of_number(a.sign() < 0 ? -a : a);
        case Operation::round: return round_to_digits(a, b, Rounding::nearest);
        case Operation::round_up: return round_to_digits(a, b, Rounding::away_from_zero);
        case Operation::round_down: return round_to_digits(a, b, Rounding::towards_zero);
        case Operation::floor: return Operand::of_number(a.round(Rounding::floor));
        case Operation::least: return pick_extreme(left, right, -1);
        case Operation::greatest: return pick_extreme(left, right, 1);
        case Operation::add_months: return shift_day(a, b);
        case Operation::make_date: return compose_day(operands);
        case Operation::year: return take_calendar_part(a, &CalendarDay::year);
        case Operation::month: return take_calendar_part(a, &CalendarDay::month);
        case Operation::day: return take_calendar_part(a, &CalendarDay::day);
        case Operation::years: return count_whole_periods(a, b, 12);
        case Operation::months: return count_whole_periods(a, b, 1);
        case Operation::literal:
        case Operation::today:
        case Operation::column:
        case Operation::follow:
        case Operation::choose:
        case Operation::if_error:
        case Operation::sum_of:
        case Operation::count_of:
        case Operation::average_of:
        case Operation::least_of:
        case Operation::greatest_of:
        case Operation::lowest_per:
        case Operation::highest_per: break;
    }
    std::unreachable();
}

}  // namespace registers
