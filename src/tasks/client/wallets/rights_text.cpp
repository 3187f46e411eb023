// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/rights_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "registers/rights.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;

namespace {

std::string describe_rule_condition(const Json& condition) {
    const std::map<std::string, std::string> signs{{"eq", "=="}, {"ne", "!="}, {"lt", "<"},
                                                   {"le", "<="}, {"gt", ">"},  {"ge", ">="}};
    const auto member = loose::text_or_empty(condition, "member");
    const auto op = loose::text_or_empty(condition, "op");
    const Json& value = loose::member_or_null(condition, "value");
    if (op == "empty") return member + (value == Json{false} ? " is not empty" : " is empty");
    auto operand = condition.find("variable") ? loose::text_or_empty(condition, "variable")
                                              : base::write_json(value);
    if (const auto days = loose::number_or(condition, "days", 0); days != 0)
        operand += fmt::format(" {:+} days", days);
    return fmt::format("{} {} {}", member, signs.contains(op) ? signs.at(op) : op, operand);
}

std::string describe_rule_rows(const Json::Array& where) {
    std::string text;
    for (const Json& condition : where)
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
        lines.push_back(fmt::format("  reads {}{}", fmt::join(texts_of(rule, "columns"), ", "),
                                    describe_rule_rows(list_of(rule, "where"))));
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
std::vector<std::string> describe_read_rights(const Json& contract) {
    std::vector<std::string> lines;
    for (const auto& [name, entry] : loose::members_or_none(contract, "collections"))
        for (const auto& right : registers::Rights::parse(entry).reads)
            lines.push_back(fmt::format(
                "The role {} reads {} in {}{}.", fmt::join(right.roles, " or "),
                fmt::join(right.columns.value_or(std::vector<std::string>{"all columns"}), ", "),
                name, describe_rule_rows(right.where)));
    return lines;
}

}  // namespace client
