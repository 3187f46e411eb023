// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string>
#include <utility>
#include <vector>

#include "lives/register.hpp"

namespace lives {

namespace {

constexpr const char* kDerivedOfTools =
    "    derived earned: decimal(2) = sum(items.price by tool where result != \"failed\");\n"
    "    derived mean = average(items.price by tool where result != \"failed\");\n";

constexpr const char* kExtrasOfTools = R"(    maker: private string(1..40);
    site: private string(1..40);
    read maker by inspector {};
)";

constexpr const char* kVisits = R"(collection visits {
    key id: string(1..20);
    tool: ref tools;
    visitor: wallet;
    create by clerk;
}
)";

constexpr const char* kSteps = R"(    step stage from "applied" to "granted" by judge{};
    step stage from "granted" to "suspended" by judge with reason label "Suspend";
    create with any stage by clerk;
)";

const char* write_privacy(Readers readers) {
    switch (readers) {
        case Readers::all: return "private ";
        case Readers::owner: return "private(owner) ";
        case Readers::owner_and_buyer: return "private(owner, buyer) ";
    }
    std::unreachable();
}

std::string write_column(const Register& declared, const Column& column) {
    if (column.is_computed())
        return fmt::format("    {} = {} * {};\n", column.name, column.input, column.factor);
    auto text =
        fmt::format("    {}{}: {}{}", column.name, column.is_required ? "" : "?",
                    column.is_private ? write_privacy(declared.readers) : "", write_type(column));
    if (!column.default_value.empty())
        text += " default " + write_literal(column.type, column.default_value);
    if (column.is_checked) text += fmt::format(";\n    check {} >= today", column.name);
    return text + ";\n";
}

std::string write_partial_rights(const Register& declared) {
    const char* reason = declared.needs_reasons ? " with reason" : "";
    std::string text;
    std::vector<std::string> of_cashier;
    std::vector<std::string> of_trainee;
    std::vector<std::string> of_inspector;
    if (declared.has_extras) of_inspector.emplace_back("scan");
    for (const auto& column : declared.columns) {
        if (column.has_steps) text += fmt::format(kSteps, reason);
        if (column.is_for_cashier) of_cashier.push_back(column.name);
        if (column.opening == Opening::trainee) of_trainee.push_back(column.name);
        if (column.opening == Opening::inspector) of_inspector.push_back(column.name);
    }
    if (!of_cashier.empty())
        text += fmt::format("    update {} by cashier{}{};\n", fmt::join(of_cashier, ", "), reason,
                            declared.limits_cashier() ? R"( if tool.serial != "2")" : "");
    if (!of_trainee.empty())
        text += fmt::format("    read {} by trainee;\n", fmt::join(of_trainee, ", "));
    if (declared.opens_whole_rows) of_inspector.clear();
    const auto inspects =
        fmt::format("    read {} by inspector{} if", fmt::join(of_inspector, ", "),
                    declared.hides_history ? " without history" : "");
    if (declared.has_read_rights) text += inspects + " district == \"passed\";\n";
    if (declared.has_read_rights && declared.has_paths)
        text += fmt::format("{} tool.{};\n", inspects,
                            declared.has_extras ? R"(site == "North")" : R"(serial == "1")");
    return text;
}

std::string write_extras_of_tools(const Register& declared) {
    if (!declared.has_extras) return {};
    return fmt::format(kExtrasOfTools, declared.has_search
                                           ? "if exists(visits by tool where visitor == caller)"
                                           : R"(if site == "North")");
}

std::string write_items(const Register& declared) {
    std::string text = "collection items singular item";
    if (declared.is_owned) text += ", owned";
    if (declared.history_days > 0)
        text += declared.history_days == kForeverDays ? ", keep history" : ", keep history 1 year";
    text += fmt::format(" {{\n    key id: {};\n",
                        declared.is_numbered ? R"(number "N{0000}")" : "string(1..20)");
    for (const auto& column : declared.columns) text += write_column(declared, column);
    if (declared.has_extras)
        text += fmt::format("    scan?: {}file(1 MB);\n", write_privacy(declared.readers));
    if (declared.has_derived)
        text += fmt::format("    derived third: decimal(2) = price / 3 + (today - {});\n",
                            write_day(0));
    if (declared.has_derived && declared.has_tools)
        text += "    derived rest: decimal(2) = tool.earned - price;\n"
                "    derived above = tool.mean + 1;\n";
    text += fmt::format("    create by clerk;\n    update, delete by clerk{};\n",
                        declared.needs_reasons ? " with reason" : "");
    if (declared.declares_erase) text += "    erase by officer;\n";
    for (const auto& sign_off : declared.sign_offs)
        text += fmt::format("    sign {0} \"{0}\" by reviewer{1}{2};\n", sign_off.name,
                            sign_off.excludes_authors ? ", not author" : "",
                            sign_off.locks ? ", locks" : "");
    return text + write_partial_rights(declared) + "}\n";
}

}  // namespace

std::string write_type(const Column& column) {
    switch (column.type) {
        case Type::string: return "string(1..40)";
        case Type::text: return "text(1..200)";
        case Type::choice:
            return fmt::format(R"(string("{}"))", fmt::join(column.choices, R"(", ")"));
        case Type::integer: return "int";
        case Type::decimal:
            return column.has_range ? fmt::format("decimal(2, {})", kDecimalRange) : "decimal(2)";
        case Type::date: return "date";
        case Type::time: return "time";
        case Type::boolean: return "bool";
        case Type::reference: return "ref tools";
        case Type::organisation: return "organisation";
    }
    std::unreachable();
}

std::string write_literal(Type type, const std::string& value) {
    const bool is_bare = type == Type::integer || type == Type::decimal || type == Type::date ||
                         type == Type::boolean;
    return is_bare ? value : '"' + value + '"';
}

std::string write_source(const Register& declared) {
    auto text = "contract life version 1;\n" + write_items(declared);
    if (declared.has_tools)
        text += fmt::format("collection tools{} {{\n"
                            "    key id: string(1..20);\n"
                            "    serial: string(1..40);\n"
                            "    kit?: ref tools;\n"
                            "{}{}    create, update by clerk;\n}}\n",
                            declared.has_extras ? R"( title "{maker}")" : "",
                            declared.has_derived ? kDerivedOfTools : "",
                            write_extras_of_tools(declared));
    if (declared.has_search) text += kVisits;
    if (declared.is_owned)
        text += fmt::format(
            "action hand_over(id: ref items, to: organisation) by clerk gas 650_000 {{\n"
            "    items[id] = items[id] with {{ owner: to{} }};\n}}\n",
            declared.readers == Readers::owner_and_buyer ? ", buyer: organisation" : "");
    if (declared.has_move)
        text += "action move_value(id: ref items) by clerk gas 650_000 {\n"
                "    items[id] = items[id] with { spare: items[id].phone, phone: none };\n}\n";
    if (declared.has_certificate)
        text += fmt::format("certificate \"Certificate\" for items {{\n"
                            "    show result{};\n"
                            "    while exists(checked);\n"
                            "    issue by clerk;\n}}\n",
                            declared.has_tools ? ", tool.serial" : "");
    if (declared.has_labels) text += "labels {\n    items.result.\"failed\": \"Passed\";\n}\n";
    return text;
}

}  // namespace lives
