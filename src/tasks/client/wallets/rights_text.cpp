// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/rights_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "registers/parser/parser.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr const char* kWithoutHistory = " without earlier values";

std::string describe_rule_rows(const registers::Conditions& where);

std::string describe_rule_condition(const registers::Condition& condition) {
    using enum registers::Operator;
    const std::map<registers::Operator, std::string_view> signs{{eq, "=="}, {ne, "!="}, {lt, "<"},
                                                                {le, "<="}, {gt, ">"},  {ge, ">="}};
    const auto op = condition.op;
    if (condition.is_search())
        return fmt::format("a record of {} refers to it by {}{}", condition.table,
                           condition.reference, describe_rule_rows(condition.where));
    if (op == empty)
        return condition.column + (condition.value == Json{false} ? " is not empty" : " is empty");
    auto operand = condition.variable == registers::Variable::none
                       ? base::write_json(condition.value)
                       : std::string{registers::name_variable(condition.variable)};
    if (const auto days = condition.days.value_or(0); days != 0)
        operand += fmt::format(" {:+} days", days);
    return fmt::format("{} {} {}", condition.column,
                       signs.contains(op) ? signs.at(op) : registers::name_operator(op), operand);
}

std::string describe_rule_rows(const registers::Conditions& where) {
    std::string text;
    for (const auto& condition : where)
        text += (text.empty() ? " if " : " and ") + describe_rule_condition(condition);
    return text;
}

std::string describe_writing_terms(const Json& right) {
    const auto condition = loose::text_or_empty(right, "condition");
    return (condition.empty() ? "" : " if " + condition) +
           (right.find("reason") ? ", with a reason" : "");
}

void add_reading_lines(const Json& read, std::vector<std::string>& lines) {
    lines.emplace_back(text_of(read, "access") == "all" ? "  reads all columns"
                                                        : "  reads the public columns");
    for (const Json& rule : loose::items_or_none(loose::member_or_null(read, "rules")))
        lines.push_back(
            fmt::format("  reads {}{}{}", fmt::join(texts_of(rule, "columns"), ", "),
                        rule.find("without_history") ? kWithoutHistory : "",
                        describe_rule_rows(registers::parse_conditions(member_of(rule, "where")))));
    if (read.find("detail")) lines.push_back("    " + text_of(read, "detail"));
}

void add_writing_lines(const Json& rights, std::vector<std::string>& lines) {
    const auto list = [&](const char* name) {
        return loose::items_or_none(loose::member_or_null(rights, name));
    };
    for (const Json& right : list("create"))
        lines.push_back("  creates records" + describe_writing_terms(right));
    for (const Json& right : list("update"))
        lines.push_back(fmt::format("  changes {}{}", fmt::join(texts_of(right, "columns"), ", "),
                                    describe_writing_terms(right)));
    for (const Json& step : list("steps"))
        lines.push_back(fmt::format("  changes {} from {} to {}{}", text_of(step, "column"),
                                    fmt::join(texts_of(step, "from"), " or "), text_of(step, "to"),
                                    describe_writing_terms(step)));
    for (const Json& right : list("delete"))
        lines.push_back("  deletes records" + describe_writing_terms(right));
    for (const Json& right : list("erase"))
        lines.push_back("  erases private values" + describe_writing_terms(right));
}

}  // namespace

std::vector<std::string> describe_rights(const Json& answer) {
    std::vector<std::string> lines{"The rights of " + text_of(answer, "name") + " on this node:"};
    for (const auto& [name, rights] : members_of(member_of(answer, "collections"))) {
        lines.push_back(name);
        add_reading_lines(member_of(rights, "read"), lines);
        add_writing_lines(rights, lines);
    }
    for (const Json& one : list_of(answer, "acceptances")) {
        const auto contract = text_of(one, "contract");
        lines.push_back(fmt::format(
            "The reading rights of {} version {} {}.", contract, number_of(one, "version"),
            flag_of(one, "accepted")
                ? "are accepted"
                : "wait for a manager: `jotchain rights accept " + contract + '`'));
    }
    return lines;
}

/// The node obeys `where`, so the text does not come from the source of the condition.
std::vector<std::string> describe_read_rights(const registers::Register& contract) {
    std::vector<std::string> lines;
    for (const auto& table : contract.tables)
        for (const auto& right : table.rights.reads)
            lines.push_back(fmt::format(
                "The role {} reads {} in {}{}{}.", fmt::join(right.roles, " or "),
                fmt::join(right.columns.value_or(std::vector<std::string>{"all columns"}), ", "),
                table.name, right.is_without_history ? kWithoutHistory : "",
                describe_rule_rows(right.where)));
    return lines;
}

}  // namespace client
