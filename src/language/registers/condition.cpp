// SPDX-License-Identifier: Apache-2.0
#include "registers/condition.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

#include "registers/enum_names.hpp"

namespace registers {

namespace {

constexpr auto kOperatorNames = name_enumerators<Operator>({{Operator::eq, "eq"},
                                                            {Operator::ne, "ne"},
                                                            {Operator::lt, "lt"},
                                                            {Operator::le, "le"},
                                                            {Operator::gt, "gt"},
                                                            {Operator::ge, "ge"},
                                                            {Operator::in, "in"},
                                                            {Operator::empty, "empty"},
                                                            {Operator::refers, "refers"},
                                                            {Operator::revoked, "revoked"},
                                                            {Operator::some, "some"},
                                                            {Operator::none, "none"},
                                                            {Operator::invalid, "invalid"}});

constexpr auto kOperatorSigns = name_enumerators<Operator>({{Operator::eq, "=="},
                                                            {Operator::ne, "!="},
                                                            {Operator::lt, "<"},
                                                            {Operator::le, "<="},
                                                            {Operator::gt, ">"},
                                                            {Operator::ge, ">="}});

constexpr auto kVariableNames =
    name_enumerators<Variable>({{Variable::none, ""},
                                {Variable::today, "today"},
                                {Variable::now, "now"},
                                {Variable::caller, "caller"},
                                {Variable::organisation, "organisation"},
                                {Variable::invalid, "invalid"}});

}  // namespace

std::string_view name_operator(Operator op) { return kOperatorNames.name(op); }

Operator parse_operator(std::string_view name) {
    return kOperatorNames.parse(name).value_or(Operator::invalid);
}

std::string_view name_variable(Variable variable) { return kVariableNames.name(variable); }

Variable parse_variable(std::string_view name) {
    return kVariableNames.parse(name).value_or(Variable::invalid);
}

std::string_view name_list_parameter(Operator op) {
    return op == Operator::eq ? "where" : name_operator(op);
}

bool Condition::needs_caller() const {
    return variable == Variable::caller || variable == Variable::organisation ||
           std::ranges::any_of(where, &Condition::needs_caller);
}

std::string Condition::write_value() const { return write_compared_value(value); }

std::string Condition::write_source() const {
    if (const auto* is_empty = value.boolean(); op == Operator::empty && is_empty != nullptr)
        return fmt::format("{}exists({})", *is_empty ? "!" : "", column);
    auto operand =
        variable == Variable::none ? base::write_json(value) : std::string{name_variable(variable)};
    if (const auto count = days.value_or(0); count != 0 && variable != Variable::none)
        operand += fmt::format(" {} {} days", count < 0 ? '-' : '+', std::abs(count));
    const auto sign = kOperatorSigns.name(op);
    return fmt::format("{} {} {}", column, sign.empty() ? name_operator(op) : sign, operand);
}

std::string write_compared_value(const base::Json& value) {
    return value.string() != nullptr ? *value.string() : base::write_json(value);
}

}  // namespace registers
