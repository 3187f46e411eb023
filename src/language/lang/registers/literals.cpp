// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/literals.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "contract/decimal_range.hpp"
#include "contract/formats.hpp"
#include "lang/types.hpp"

namespace lang {

using base::Json;

namespace {

/// Returns the literal with the decimals of the type, or nullopt if that would change its value.
std::optional<std::string> spell_decimal(const Expr& literal, const Type& type) {
    if (literal.kind == Expr::Kind::text)
        return contract::parse_decimal(literal.text, type.decimals) ? std::optional{literal.text}
                                                                    : std::nullopt;
    const bool is_number =
        literal.kind == Expr::Kind::integer || literal.kind == Expr::Kind::decimal;
    const int missing = type.decimals - count_decimals(literal);
    if (!is_number || missing < 0) return std::nullopt;
    const auto units = contract::scale_rounded(literal.number, contract::power_of_ten(missing), 1);
    return units ? contract::write_decimal(*units, type.decimals) : std::nullopt;
}

contract::DecimalRange read_decimal_range(const Type& type) {
    return {type.decimals, type.limits->min.value(), type.limits->max.value()};
}

bool has_kind(const Expr& literal, const Type& type) {
    if (type.is(Type::Kind::decimal)) return spell_decimal(literal, type).has_value();
    if (type.is(Type::Kind::date)) return contract::parse_date(literal.text).has_value();
    if (type.is(Type::Kind::instant)) return contract::parse_instant(literal.text).has_value();
    return (literal.kind == Expr::Kind::integer && type.is(Type::Kind::integer)) ||
           (literal.kind == Expr::Kind::boolean && type.is(Type::Kind::boolean)) ||
           (literal.kind == Expr::Kind::text && type.is(Type::Kind::text)) ||
           (literal.kind == Expr::Kind::list && type.is(Type::Kind::list)) ||
           (literal.kind == Expr::Kind::object && type.is(Type::Kind::record));
}

bool is_literal(const Expr& expr) {
    using enum Expr::Kind;
    return std::ranges::contains(std::array{integer, text, boolean, date, decimal, list, object},
                                 expr.kind);
}

std::optional<Diagnostic> find_broken_limit(const Expr& literal, const Type& type) {
    if (is_party(type)) {
        const auto format =
            contract::Format::parse(type.party == Party::wallet ? "wallet" : "organisation");
        if (const auto error = format.value().find_error(literal.text); !error.empty())
            return Diagnostic{literal.position, "this value " + error, ""};
    }
    if (!type.limits) return std::nullopt;
    const auto& [min, max, choices, target, ref_owner] = *type.limits;
    if (!choices.empty() && !std::ranges::contains(choices, literal.text)) {
        const auto hint = suggest_name(literal.text, choices);
        return Diagnostic{
            literal.position, quoted(literal.text) + " is not one of the allowed values",
            hint.empty() ? fmt::format("they are: {}", fmt::join(choices, ", ")) : hint};
    }
    auto size = literal.kind == Expr::Kind::list ? std::ssize(literal.parts) : literal.number;
    if (literal.kind == Expr::Kind::text)
        size = static_cast<std::int64_t>(base::code_points(literal.text));
    if (type.is(Type::Kind::decimal)) size = read_decimal_units(literal, type.decimals).value();
    if (!min || !max || (size >= *min && size <= *max)) return std::nullopt;
    return Diagnostic{literal.position, "this value " + describe_limits(type), ""};
}

std::optional<Diagnostic> find_member_misfit(const Expr& object, const Type& type, bool is_whole) {
    const std::size_t first = object.kind == Expr::Kind::with ? 1 : 0;
    for (std::size_t i = 0; i < object.names.size(); ++i) {
        const Expr& part = object.parts[first + i];
        if (const Field* field = find_field(type, object.names[i])) {
            if (auto misfit = find_misfit(part, field->type, is_whole)) return misfit;
        } else if (is_whole) {
            return Diagnostic{part.position,
                              type.name + " has no member " + quoted(object.names[i]),
                              suggest_name(object.names[i], list_field_names(type))};
        }
    }
    for (const Field& field : *type.fields)
        if (is_whole && first == 0 && !field.optional &&
            !std::ranges::contains(object.names, field.name))
            return Diagnostic{object.position, "member " + quoted(field.name) + " is missing", ""};
    return std::nullopt;
}

}  // namespace

int count_decimals(const Expr& literal) {
    if (literal.kind != Expr::Kind::decimal) return 0;
    return static_cast<int>(literal.text.size() - literal.text.find('.') - 1);
}

std::optional<std::int64_t> read_decimal_units(const Expr& literal, int decimals) {
    const auto text = spell_decimal(literal, make_decimal_type(decimals));
    return text ? contract::parse_decimal(*text, decimals) : std::nullopt;
}

bool has_decimal_range(const Type& type) {
    return type.is(Type::Kind::decimal) && type.limits && type.limits->min;
}

std::string write_decimal_range_test(const std::string& value, const Type& type) {
    const auto range = read_decimal_range(type);
    return fmt::format("{0} >= {1} && {0} <= {2}", value, range.write_min(), range.write_max());
}

std::string describe_limits(const Type& type) {
    if (has_decimal_range(type)) return "must be " + read_decimal_range(type).describe();
    if (!type.limits->min || !type.limits->max) return "is not one of the allowed values";
    const auto range = fmt::format("{} to {}", *type.limits->min, *type.limits->max);
    if (type.is(Type::Kind::integer)) return "must be from " + range;
    return "must have " + range + (type.is(Type::Kind::list) ? " items" : " characters");
}

std::optional<Diagnostic> find_misfit(const Expr& expr, const Type& type, bool is_whole) {
    // `[]` clears a private value, and a list of them whatever its limits.
    if (type.has_private && type.item && expr.kind == Expr::Kind::list && expr.parts.empty())
        return std::nullopt;
    if (type.is(Type::Kind::sealed)) return find_misfit(expr, *type.item, is_whole);
    if (expr.kind == Expr::Kind::with && type.is(Type::Kind::record))
        return find_member_misfit(expr, type, is_whole);
    if (!is_literal(expr) || type.is(Type::Kind::value) || type.is(Type::Kind::unknown))
        return std::nullopt;
    if (!has_kind(expr, type))
        return Diagnostic{expr.position, "this value must be " + type.name, ""};
    if (type.is(Type::Kind::record)) return find_member_misfit(expr, type, is_whole);
    for (const Expr& item : expr.parts)
        if (auto misfit = find_misfit(item, *type.item, is_whole)) return misfit;
    return find_broken_limit(expr, type);
}

const Expr& resolve_constant(const Expr& expr, const File& file) {
    const auto constant = std::ranges::find(file.constants, expr.text, &Constant::name);
    // The checker refuses constants with parts later.  They could multiply the size of a literal.
    const bool is_constant = expr.kind == Expr::Kind::name && constant != file.constants.end() &&
                             constant->value.parts.empty();
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): no caller passes a temporary
    return is_constant ? constant->value : expr;
}

std::optional<Json> read_typed_literal(const Expr& expr, const Type& type, const File& file) {
    const Expr& literal = resolve_constant(expr, file);
    if (!is_literal(literal) || !has_kind(literal, type)) return std::nullopt;
    if (type.is(Type::Kind::integer))
        return std::abs(literal.number) <= base::kJsonIntegerMax
                   ? std::optional<Json>{literal.number}
                   : std::nullopt;
    if (type.is(Type::Kind::boolean)) return Json{literal.number != 0};
    if (type.is(Type::Kind::decimal)) return spell_decimal(literal, type);
    if (!type.is(Type::Kind::list) && !type.is(Type::Kind::record)) return Json{literal.text};
    auto result = type.item ? Json{Json::Array{}} : Json::object();
    for (std::size_t i = 0; i < literal.parts.size(); ++i) {
        const Field* field = type.item ? nullptr : find_field(type, literal.names[i]);
        if (!type.item && field == nullptr) return std::nullopt;
        auto part =
            read_typed_literal(literal.parts[i], field != nullptr ? field->type : *type.item, file);
        if (!part) return std::nullopt;
        if (field != nullptr)
            result.set(field->name, std::move(*part));
        else
            result.array()->push_back(std::move(*part));
    }
    return result;
}

}  // namespace lang
