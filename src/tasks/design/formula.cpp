// SPDX-License-Identifier: Apache-2.0
#include "design/formula.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "base/json.hpp"
#include "contract/formats.hpp"
#include "lang/registers/times.hpp"

namespace design {

namespace {

constexpr int kQuotientDecimals = contract::kDeclaredDecimalsMax;

bool has_unrounded_quotient(const Formula& formula) {
    return formula.what == Operator::divide ||
           (formula.what != Operator::round &&
            std::ranges::any_of(formula.parts, has_unrounded_quotient));
}

std::optional<Quantity> scale_quantity(std::int64_t a, std::int64_t b, std::int64_t divisor,
                                       int decimals) {
    const auto units = contract::scale_rounded(a, b, divisor);
    if (!units || decimals >= contract::kDecimalDigitsMax) return std::nullopt;
    return Quantity{*units, decimals};
}

std::optional<Quantity> round_quantity(Quantity value, int decimals) {
    return scale_quantity(value.units,
                          contract::power_of_ten(std::max(decimals - value.decimals, 0)),
                          contract::power_of_ten(std::max(value.decimals - decimals, 0)), decimals);
}

std::optional<Quantity> add_quantities(Quantity left, Quantity right, bool subtracts) {
    const int decimals = std::max(left.decimals, right.decimals);
    const auto a = round_quantity(left, decimals);
    const auto b = round_quantity(right, decimals);
    Quantity sum{0, decimals, left.is_date != right.is_date};
    if (!a || !b ||
        (subtracts ? __builtin_sub_overflow(a->units, b->units, &sum.units)
                   : __builtin_add_overflow(a->units, b->units, &sum.units)))
        return std::nullopt;
    if (sum.is_date && !contract::write_date(sum.units)) return std::nullopt;
    return sum;
}

std::optional<Quantity> add_calendar_months(Quantity start, Quantity count) {
    const auto days = start.is_date ? lang::add_months(start.units, count.units) : std::nullopt;
    if (!days) return std::nullopt;
    start.units = *days;
    return start;
}

WrittenFormula make_written_number(std::string source, std::size_t decimals) {
    return {std::move(source), decimals == 0 ? Kind::integer : Kind::decimal, decimals};
}

int rank_operator(const Formula& formula) {
    if (formula.what == Operator::multiply || formula.what == Operator::divide) return 2;
    const bool is_sum = formula.what == Operator::add || formula.what == Operator::subtract ||
                        formula.what == Operator::add_months;
    return is_sum ? 1 : 3;
}

std::optional<WrittenFormula> write_date_operation(const Formula& formula,
                                                   const WrittenFormula& left,
                                                   const WrittenFormula& right) {
    const auto sign = formula.what == Operator::subtract ? '-' : '+';
    const auto join = [&](const char* unit, Kind kind) {
        return WrittenFormula{fmt::format("{} {} {}{}", left.source, sign, right.source, unit),
                              kind};
    };
    const bool has_count = left.kind == Kind::date && right.kind == Kind::integer;
    if (formula.what == Operator::add_months && has_count) return join(" months", Kind::date);
    if (formula.what != Operator::add && formula.what != Operator::subtract) return std::nullopt;
    if (has_count)
        return join(formula.parts[1].what == Operator::number ? " days" : "", Kind::date);
    if (sign == '+' && left.kind == Kind::integer) return join("", Kind::date);
    if (sign == '-' && left.kind == right.kind) return join("", Kind::integer);
    return std::nullopt;
}

std::optional<WrittenFormula> write_operation(const Formula& formula,
                                              std::span<const Member> columns) {
    if (formula.what == Operator::number) {
        const auto [units, decimals, is_date] = formula.number;
        const auto text = decimals == 0 ? std::to_string(units)
                                        : contract::write_decimal(units, decimals).value_or("");
        return make_written_number(text, static_cast<std::size_t>(decimals));
    }
    if (formula.what == Operator::column) {
        const auto& member = columns[formula.column];
        if (member.kind == Kind::date || member.kind == Kind::integer)
            return WrittenFormula{member.name, member.kind};
        if (member.kind != Kind::decimal) return std::nullopt;
        return make_written_number(member.name, member.decimals);
    }
    auto left = write_operation(formula.parts[0], columns);
    auto right = write_operation(formula.parts[1], columns);
    if (!left || !right) return std::nullopt;
    const bool is_call = formula.what == Operator::round || formula.what == Operator::divide;
    if (!is_call && rank_operator(formula.parts[0]) < rank_operator(formula))
        left->source = '(' + left->source + ')';
    if (formula.what != Operator::round &&
        rank_operator(formula.parts[1]) <=
            (formula.what == Operator::add_months ? 2 : rank_operator(formula)))
        right->source = '(' + right->source + ')';
    if (left->kind == Kind::date || right->kind == Kind::date)
        return write_date_operation(formula, *left, *right);
    const auto wider = std::max(left->decimals, right->decimals);
    const auto write = [&](const char* pattern, std::size_t decimals) {
        return make_written_number(fmt::format(fmt::runtime(pattern), left->source, right->source),
                                   decimals);
    };
    switch (formula.what) {
        case Operator::add: return write("{} + {}", wider);
        case Operator::subtract: return write("{} - {}", wider);
        case Operator::multiply:
            if (left->decimals + right->decimals >= contract::kDecimalDigitsMax) break;
            return write("{} * {}", left->decimals + right->decimals);
        // The language would drop the remainder of whole numbers.
        case Operator::divide:
            if (right->decimals > kQuotientDecimals) break;
            return write("round({}, 9) / {}", kQuotientDecimals);
        case Operator::round:
            return write("round({}, {})", static_cast<std::size_t>(formula.parts[1].number.units));
        case Operator::add_months:
        case Operator::number:
        case Operator::column: break;
    }
    return std::nullopt;
}

}  // namespace

std::optional<Quantity> Quantity::parse(std::string_view text) {
    const auto point = text.find('.');
    if (point == std::string_view::npos) {
        const auto json = base::parse_json(text);
        if (!json || json->integer() == nullptr) return std::nullopt;
        return Quantity{*json->integer()};
    }
    const auto decimals = static_cast<std::int64_t>(text.size() - point - 1);
    const auto units = contract::parse_decimal(text, decimals);
    if (!units || decimals > contract::kDeclaredDecimalsMax) return std::nullopt;
    return Quantity{*units, static_cast<int>(decimals)};
}

std::vector<std::size_t> list_inputs(const Formula& formula) {
    if (formula.what == Operator::column) return {formula.column};
    std::vector<std::size_t> inputs;
    for (const auto& part : formula.parts)
        for (const auto column : list_inputs(part))
            if (std::ranges::count(inputs, column) == 0) inputs.push_back(column);
    return inputs;
}

void round_quotients(Formula& formula, std::size_t decimals) {
    if (!has_unrounded_quotient(formula)) return;
    const Formula count{.number = {static_cast<std::int64_t>(decimals)}};
    formula = Formula{Operator::round, {formula, count}};
}

std::optional<Quantity> evaluate(const Formula& formula,
                                 std::span<const std::optional<Quantity>> columns) {
    if (formula.what == Operator::number) return formula.number;
    if (formula.what == Operator::column) return columns[formula.column];
    const auto left = evaluate(formula.parts[0], columns);
    const auto right = evaluate(formula.parts[1], columns);
    if (!left || !right) return std::nullopt;
    switch (formula.what) {
        case Operator::add: return add_quantities(*left, *right, false);
        case Operator::subtract: return add_quantities(*left, *right, true);
        case Operator::multiply:
            return scale_quantity(left->units, right->units, 1, left->decimals + right->decimals);
        case Operator::divide: {
            const auto wide = round_quantity(*left, kQuotientDecimals);
            if (!wide) return std::nullopt;
            return scale_quantity(wide->units, contract::power_of_ten(right->decimals),
                                  right->units, kQuotientDecimals);
        }
        case Operator::round: return round_quantity(*left, static_cast<int>(right->units));
        case Operator::add_months: return add_calendar_months(*left, *right);
        case Operator::number:
        case Operator::column: break;
    }
    std::unreachable();
}

std::optional<WrittenFormula> write_formula(const Formula& formula,
                                            std::span<const Member> columns) {
    auto written = write_operation(formula, columns);
    if (written && written->decimals > contract::kDeclaredDecimalsMax) return std::nullopt;
    return written;
}

}  // namespace design
