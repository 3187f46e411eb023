// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/times.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "contract/formats.hpp"
#include "lang/registers/quantities.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

constexpr const char* kMonthFunction = "__add_months";

struct UnitRow {
    const char* word;
    TimeUnit unit;
    std::int64_t seconds;
    std::int64_t months;
};
constexpr UnitRow kUnitRows[] = {
    {"second", TimeUnit::second, 1, 0}, {"minute", TimeUnit::minute, 60, 0},
    {"hour", TimeUnit::hour, 3'600, 0}, {"day", TimeUnit::day, contract::kSecondsPerDay, 0},
    {"month", TimeUnit::month, 0, 1},   {"year", TimeUnit::year, 0, 12}};

// Years begin in March here, so that a leap day is their last one.  Day 0 is 0000-03-01.
constexpr std::string_view kMonthFunctionBody = R"(let _z = _day - 0001-01-01 + 306;
let _in_era = _z % 146_097;
let _year = (_in_era - _in_era / 1_460 + _in_era / 36_524 - _in_era / 146_096) / 365;
let _in_year = _in_era - (365 * _year + _year / 4 - _year / 100);
let _month = (5 * _in_year + 2) / 153;
let _target = (_z / 146_097 * 400 + _year) * 12 + _month + _months;
let _result = __start_month(_target) + _in_year - (153 * _month + 2) / 5;
let _last = __start_month(_target + 1) - 1;
if (_result > _last) { _result = _last; }
return 0001-01-01 + (_result - 306);)";
constexpr std::string_view kMonthStartBody = R"(let _year = _month / 12;
return 365 * _year + _year / 4 - _year / 100 + _year / 400 + (153 * (_month % 12) + 2) / 5;)";

UnitRow find_unit_row(TimeUnit unit) {
    const auto* found = std::ranges::find(kUnitRows, unit, &UnitRow::unit);
    return found == std::end(kUnitRows) ? UnitRow{} : *found;
}

const Expr* find_months(const Expr& expr) {
    if (count_months(expr.unit) > 0) return &expr;
    for (const Expr& part : expr.parts)
        if (const Expr* found = find_months(part)) return found;
    return nullptr;
}

const Expr* find_months(const std::vector<Statement>& body) {
    for (const auto& statement : body) {
        for (const Expr& part : statement.parts)
            if (const Expr* found = find_months(part)) return found;
        for (const auto* inner : {&statement.body, &statement.else_body})
            if (const Expr* found = find_months(*inner)) return found;
    }
    return nullptr;
}

}  // namespace

TimeUnit parse_time_unit(Cursor& cursor) {
    for (const auto& row : kUnitRows)
        if (cursor.accept(row.word) || cursor.accept(std::string{row.word} + 's')) return row.unit;
    return TimeUnit::none;
}

std::int64_t count_seconds(TimeUnit unit) { return find_unit_row(unit).seconds; }

std::int64_t count_months(TimeUnit unit) { return find_unit_row(unit).months; }

std::optional<std::int64_t> add_months(std::int64_t days, std::int64_t months) {
    constexpr std::int64_t kAllMonths = 120'000;
    const auto date = contract::write_date(days);
    if (!date || months < -kAllMonths || months > kAllMonths) return std::nullopt;
    months += (std::stoll(date->substr(0, 4)) * 12) + std::stoll(date->substr(5, 2)) - 1;
    for (auto day = std::stoi(date->substr(8)); day > 0; --day)
        if (const auto found = contract::parse_date(
                fmt::format("{:04}-{:02}-{:02}", months / 12, (months % 12) + 1, day)))
            return found;
    return std::nullopt;
}

std::expected<Type, Diagnostic> check_shift(Expr& binary, TimeUnit unit) {
    Type type = binary.parts[0].type;
    Expr& amount = binary.parts[1];
    if (type.is(Type::Kind::unknown) || amount.type.is(Type::Kind::unknown)) return type;
    const bool is_date = type.is(Type::Kind::date);
    const auto factor = is_date ? count_months(unit) : count_seconds(unit);
    if (factor == 0 || !amount.type.is(Type::Kind::integer))
        return std::unexpected{Diagnostic{
            amount.position, "a " + type.name + " cannot be moved by this amount", kTimeUnitHint}};
    apply_to_word(amount, contract::Port::MUL, is_date && binary.text == "-" ? -factor : factor,
                  basic_type(Type::Kind::integer));
    if (is_date) {
        binary.kind = Expr::Kind::call;
        binary.text = kMonthFunction;
    }
    return type;
}

std::expected<Type, Diagnostic> check_time_conversion(Expr& call, UtcOffset offset) {
    using contract::kSecondsPerDay;
    using contract::Port;
    const bool makes_date = call.text == "date";
    auto result = basic_type(makes_date ? Type::Kind::date : Type::Kind::instant);
    const auto argument = basic_type(makes_date ? Type::Kind::instant : Type::Kind::date);
    if (call.parts.size() == 1) convert(call.parts[0], argument);
    if (call.parts.size() != 1 || !is_assignable(call.parts[0].type, argument))
        return std::unexpected{
            Diagnostic{call.position, quoted(call.text) + " takes a " + argument.name,
                       "date(t) is the day of a time, and time(d) is the start of a day"}};
    Expr word = std::move(call.parts[0]);
    if (makes_date) {
        // The machine rounds towards 0, so it must not divide a time before 1970.
        constexpr std::int64_t kDaysAhead = 1'000'000;
        apply_to_word(word, Port::ADD, (kDaysAhead * kSecondsPerDay) + (offset.minutes * 60),
                      result);
        apply_to_word(word, Port::DIV, kSecondsPerDay, result);
        apply_to_word(word, Port::SUB, kDaysAhead, result);
    } else {
        apply_to_word(word, Port::MUL, kSecondsPerDay, result);
        apply_to_word(word, Port::SUB, offset.minutes * 60, result);
    }
    call = std::move(word);
    return result;
}

void write_month_function(const std::vector<Function>& functions, const File& file,
                          SourceWriter& out) {
    const auto add = [&](const std::string& head, std::string_view body) {
        out.open_function("function " + head, file.name, true);
        out.add_lines(body);
        out.close();
    };
    for (const auto& function : functions)
        if (const Expr* use = find_months(function.body)) {
            out.set_origin(use->position);
            add(std::string{kMonthFunction} + "(_day: date, _months: int): date",
                kMonthFunctionBody);
            return add("__start_month(_month: int): int", kMonthStartBody);
        }
}

}  // namespace lang
