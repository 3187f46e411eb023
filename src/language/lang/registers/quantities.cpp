// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/quantities.hpp"

#include <algorithm>
#include <utility>

#include "contract/formats.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

using contract::Port;
using enum Type::Kind;

bool is_number(const Type& type) { return type.is(integer) || type.is(decimal); }
Type number_type(int decimals) {
    return decimals == 0 ? basic_type(integer) : make_decimal_type(decimals);
}

Expr make_integer_literal(std::int64_t number) {
    Expr literal;
    literal.kind = Expr::Kind::integer;
    literal.number = number;
    literal.type = basic_type(integer);
    return literal;
}

/// Replaces an expression by a port whose first operand it is.
void apply_port(Expr& expr, Port port, std::vector<Expr> further, Type result) {
    further.insert(further.begin(), std::move(expr));
    expr = make_port_call(port, std::move(further), std::move(result));
}

void convert_members(Expr& object, const Type& type) {
    const std::size_t first = object.kind == Expr::Kind::with ? 1 : 0;
    auto fields = *object.type.fields;
    for (std::size_t i = 0; i < object.names.size(); ++i)
        if (const Field* expected = find_field(type, object.names[i])) {
            convert(object.parts[first + i], expected->type);
            std::ranges::find(fields, expected->name, &Field::name)->type =
                object.parts[first + i].type;
        }
    object.type = make_record_type(std::move(fields), object.type.name);
}

void convert_string(Expr& literal, const Type& type) {
    const auto word = type.is(date)      ? contract::parse_date(literal.text)
                      : type.is(instant) ? contract::parse_instant(literal.text)
                                         : contract::parse_decimal(literal.text, type.decimals);
    if (!word) return;
    literal.kind = type.is(decimal) ? Expr::Kind::decimal : Expr::Kind::date;
    literal.number = *word;
    literal.type = type;
}

bool is_comparison(const std::string& symbol) {
    return symbol.ends_with('=') || symbol == "<" || symbol == ">";
}

std::optional<Type> check_date_operator(const Expr& binary) {
    const Type& left = binary.parts[0].type;
    const Type& right = binary.parts[1].type;
    const auto& symbol = binary.text;
    if (left.kind == right.kind && is_comparison(symbol)) return basic_type(boolean);
    if (left.kind == right.kind && symbol == "-") return basic_type(integer);
    if (left.is(instant) || right.is(instant)) return std::nullopt;  // an amount needs a unit
    if ((right.is(integer) && (symbol == "+" || symbol == "-")) ||
        (left.is(integer) && symbol == "+"))
        return basic_type(date);
    return std::nullopt;
}

std::optional<Type> check_decimal_operator(Expr& binary) {
    Expr& left = binary.parts[0];
    Expr& right = binary.parts[1];
    if (!is_number(left.type) || !is_number(right.type)) return std::nullopt;
    auto wider = make_decimal_type(std::max(left.type.decimals, right.type.decimals));
    if (binary.text == "+" || binary.text == "-" || is_comparison(binary.text)) {
        convert(left, wider);
        convert(right, wider);
        return is_comparison(binary.text) ? basic_type(boolean) : wider;
    }
    const int sum = left.type.decimals + right.type.decimals;
    if (binary.text == "*" && sum < contract::kDecimalDigitsMax) return make_decimal_type(sum);
    const int shift = wider.decimals - left.type.decimals + right.type.decimals;
    if (binary.text != "/" || shift > contract::kDecimalDigitsMax) return std::nullopt;
    binary.parts.insert(binary.parts.begin() + 1,
                        make_integer_literal(contract::power_of_ten(shift)));
    binary = make_port_call(Port::SCALE, std::move(binary.parts), wider);
    return wider;
}

}  // namespace

Expr make_port_call(Port port, std::vector<Expr> operands, Type result) {
    Expr call;
    call.kind = Expr::Kind::port;
    call.position = operands.front().position;
    call.number = static_cast<std::int64_t>(port);
    call.parts = std::move(operands);
    call.type = std::move(result);
    return call;
}

void apply_to_word(Expr& expr, Port port, std::int64_t number, Type result) {
    apply_port(expr, port, {make_integer_literal(number)}, std::move(result));
}

void convert(Expr& expr, const Type& type) {
    if (is_assignable(expr.type, type)) return;
    const bool is_object = expr.kind == Expr::Kind::object || expr.kind == Expr::Kind::with;
    if (is_object && expr.type.is(record) && type.is(record)) return convert_members(expr, type);
    if (expr.kind == Expr::Kind::text && type.is_quantity()) return convert_string(expr, type);
    if (expr.kind == Expr::Kind::list && expr.type.is(list) && type.is(list)) {
        for (Expr& item : expr.parts) convert(item, *type.item);
        const auto fits = [&](const Expr& item) { return is_assignable(item.type, *type.item); };
        if (std::ranges::all_of(expr.parts, fits))
            expr.type = make_list_type(expr.parts.front().type);
    } else if (is_number(expr.type) && type.is(decimal) && expr.type.decimals < type.decimals) {
        const auto factor = contract::power_of_ten(type.decimals - expr.type.decimals);
        apply_to_word(expr, Port::MUL, factor, type);
    }
}

std::expected<Type, Diagnostic> check_quantity_operator(Expr& binary) {
    for (std::size_t i = 0; i < 2; ++i) {
        if (binary.parts[i].type.is(unknown)) return basic_type(unknown);
        if (binary.parts[i].kind == Expr::Kind::text && is_comparison(binary.text))
            convert(binary.parts[i], binary.parts[1 - i].type);
    }
    const Type left = binary.parts[0].type;
    const Type right = binary.parts[1].type;
    const bool has_time = left.is(instant) || right.is(instant);
    const bool has_date = has_time || left.is(date) || right.is(date);
    if (auto type = has_date ? check_date_operator(binary) : check_decimal_operator(binary))
        return *type;
    const char* hint = has_date ? "compare two dates, subtract them, or write `day + 30 days`"
                                : "a result has at most 17 decimals; round(x, 2) removes some";
    if (left.is(text) || right.is(text)) hint = "text(x) converts a date or a decimal to a string";
    if (has_time)
        hint = "compare or subtract two times, such as `now`, or write `t + 2 hours` or `date(t)`";
    return std::unexpected{Diagnostic{
        binary.position,
        '`' + binary.text + "` cannot be used with " + left.name + " and " + right.name, hint}};
}

std::expected<Type, Diagnostic> check_round(Expr& call) {
    auto& parts = call.parts;
    if (!parts.empty() && parts[0].type.is(unknown)) return basic_type(unknown);
    if (parts.size() != 2 || !is_number(parts[0].type) || parts[1].kind != Expr::Kind::integer ||
        parts[1].number < 0 || parts[1].number >= contract::kDecimalDigitsMax)
        return std::unexpected{
            Diagnostic{call.position, "`round` takes a number, and 0 to 17 as a literal",
                       "round(x, 2) returns a decimal(2), and round(x, 0) an int"}};
    auto type = number_type(static_cast<int>(parts[1].number));
    const int dropped = parts[0].type.decimals - type.decimals;
    Expr number = std::move(parts[0]);
    apply_port(number, Port::SCALE,
               {make_integer_literal(contract::power_of_ten(std::max(-dropped, 0))),
                make_integer_literal(contract::power_of_ten(std::max(dropped, 0)))},
               type);
    call = std::move(number);
    return type;
}

Type rewrite_today(Expr& name, UtcOffset offset) {
    name.text = "time";
    name.type = basic_type(integer);
    if (offset.minutes != 0) {
        Expr sum;
        sum.kind = Expr::Kind::binary;
        sum.position = name.position;
        sum.text = offset.minutes < 0 ? "-" : "+";
        sum.type = name.type;
        sum.parts = {std::move(name), make_integer_literal(std::abs(offset.minutes) * 60)};
        name = std::move(sum);
    }
    apply_to_word(name, Port::DIV, contract::kSecondsPerDay, basic_type(date));
    return name.type;
}

}  // namespace lang
