// SPDX-License-Identifier: Apache-2.0
#include "design/rule_edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "design/file_survey.hpp"
#include "design/history_edits.hpp"
#include "design/member_uses.hpp"
#include "design/proposed_source.hpp"
#include "design/second_workbook/added_tables.hpp"
#include "lang/cursor.hpp"
#include "lang/rights/forms.hpp"

namespace design {

using registers::Condition;
using registers::Operator;
using registers::Variable;

namespace {

[[noreturn]] void refuse_condition(const Condition& condition) {
    refuse("bad_condition", "The condition for " + condition.column + " is incomplete.");
}

std::vector<std::string> list_compared_values(const Condition& condition) {
    if (const auto* text = condition.value.string()) return {*text};
    return base::loose::list_texts(condition.value);
}

/// A contract cannot read a private value.
Member describe_checked(const EditedCollection& edited, const std::string& name) {
    auto member = edited.describe(name);
    if (member.is_private)
        refuse("private_condition", "A check cannot use the private member " + name + '.');
    return member;
}

/// Whether this literal could tell something about a person.  A source is public permanently.
bool may_be_secret(const EditedCollection& edited, const Member& member, const std::string& value) {
    constexpr std::array kMeasures{Kind::boolean, Kind::integer, Kind::decimal, Kind::date,
                                   Kind::time};
    if (!member.is_private || std::ranges::contains(kMeasures, member.kind)) return false;
    if (member.name.contains('.')) return !std::ranges::contains(member.choices, value);
    // The declaration has the choices of a member, and the texts that a formula can give.
    const auto [first, last] = edited.find_member(member.name);
    for (auto index = first; index < last; ++index)
        if (const auto& token = edited.text().at(index);
            token.kind == lang::Token::Kind::text && token.text == value)
            return false;
    return !std::ranges::contains(member.choices, value);
}

std::string write_operand(const EditedCollection& edited, const Member& member,
                          const Condition& condition, ConditionUse use) {
    if (!condition.other.empty()) return describe_checked(edited, condition.other).name;
    if (const auto days = condition.days.value_or(0);
        condition.variable == Variable::today && days != 0)
        return fmt::format("today {} {} days", days < 0 ? '-' : '+', std::abs(days));
    if (condition.variable != Variable::none && condition.variable != Variable::invalid)
        return std::string{registers::name_variable(condition.variable)};
    const bool is_list = condition.op == Operator::in;
    auto literals = list_compared_values(condition);
    if (literals.empty() || (literals.size() > 1 && !is_list)) refuse_condition(condition);
    for (auto& literal : literals) {
        // A view can come from the filters of a list.  The user types the value of a right for it.
        if (use == ConditionUse::view && may_be_secret(edited, member, literal))
            refuse("private_literal", "A view of the register is public permanently, so it cannot "
                                      "name a private text. Save the view for yourself instead.");
        literal = write_literal(member, literal);
    }
    return is_list ? fmt::format("[{}]", fmt::join(literals, ", ")) : literals[0];
}

/// Returns an empty text if there are no columns.
std::string write_column_clause(const EditedCollection& edited, const char* word,
                                const std::vector<std::string>& columns) {
    std::string text;
    for (const auto& column : columns)
        text += std::exchange(word, ", ") + edited.describe(column).name;
    return text;
}

TokenRange find_view_declaration(const SourceText& text, const std::string& name) {
    for (const auto declaration : text.list_declarations())
        if (text.is(declaration.first, "view") && text.at(declaration.first + 1).text == name)
            return declaration;
    refuse("no_view", "The source has no such view.");
}

std::string write_view_options(const EditedCollection& edited, const AddView& view) {
    std::string text;
    if (const std::size_t sign = view.sort.starts_with('-') ? 1 : 0; !view.sort.empty())
        text += " sort " + view.sort.substr(0, sign) + edited.describe(view.sort.substr(sign)).name;
    const auto period = view.group.substr(0, view.group.find(':') + 1);
    if (period == "month:" || period == "year:")
        text += fmt::format(" group {}({})", period.substr(0, period.size() - 1),
                            edited.describe(view.group.substr(period.size())).name);
    else if (!view.group.empty())
        text += " group " + edited.describe(view.group).name;
    return text + write_column_clause(edited, " show ", view.columns) +
           write_column_clause(edited, " publish ", view.published);
}

/// Views and forms share their names, because both can have an address below /published/.
std::string require_free_name(const lang::File& file, const std::string& written) {
    auto name = require_label(written);
    if (std::ranges::contains(file.views, name, &lang::View::name))
        refuse("view_taken", "Another view is called " + name + ". Choose another name.");
    if (std::ranges::contains(file.forms, name, &lang::Form::name))
        refuse("form_taken", "A form is called " + name + ". Choose another name.");
    return name;
}

TokenRange find_form_declaration(const EditedCollection& edited, const std::string& name) {
    const auto& text = edited.text();
    for (const auto form : text.list_declarations())
        if (text.is(form.first, "form") && text.at(form.first + 1).text == name &&
            text.is(find_view_collection(text, form), edited.collection().name))
            return form;
    refuse("no_form", "The table has no such form.");
}

std::string write_form(const EditedCollection& edited, const std::string& name,
                       const SetForm& form) {
    const lang::Form declared{.position = {},
                              .name = name,
                              .columns = std::vector<lang::Token>(form.columns.size()),
                              .introduction = form.introduction,
                              .office = form.office,
                              .declaration = form.declaration};
    if (const auto mistake = lang::find_form_mistake(lang::write_form_entry(declared)))
        refuse("bad_form", fmt::format("The form is not valid: {}.", *mistake));
    const auto is_file = [&](const auto& path) { return edited.describe(path).kind == Kind::file; };
    if (std::cmp_greater(std::ranges::count_if(form.columns, is_file), lang::kFormFilesMax))
        refuse("bad_form", "The form is not valid: a form takes at most three files.");
    const auto write_text = [](const char* word, const std::string& text) {
        return text.empty() ? "" : word + base::quote_json(text);
    };
    return fmt::format("form {} = {}{}{}{}{};", base::quote_json(name), edited.collection().name,
                       write_column_clause(edited, " ask ", form.columns),
                       write_text(" introduction ", form.introduction),
                       write_text(" office ", form.office),
                       write_text(" declaration ", form.declaration));
}

/// Adds a declaration after the last one of these kinds.
void add_declaration(SourceText& text, std::initializer_list<std::string_view> after,
                     const std::string& declaration) {
    TokenRange last;
    for (const auto one : text.list_declarations())
        if (std::ranges::any_of(after, [&](auto word) { return text.is(one.first, word); }))
            last = one;
    text.add_after(last, text.is(last.first, "view") ? declaration : '\n' + declaration);
}

}  // namespace

std::string write_conditions(const EditedCollection& edited, const registers::Conditions& where,
                             ConditionUse use) {
    static const std::map<Operator, std::string_view> kSigns{
        {Operator::eq, "=="}, {Operator::ne, "!="}, {Operator::lt, "<"}, {Operator::le, "<="},
        {Operator::gt, ">"},  {Operator::ge, ">="}, {Operator::in, "in"}};
    std::vector<std::string> terms;
    for (const auto& one : where) {
        const auto column = use == ConditionUse::check ? describe_checked(edited, one.column)
                                                       : edited.describe(one.column);
        if (one.op == Operator::empty)
            terms.push_back(
                fmt::format("{}exists({})", one.write_value() == "false" ? "" : "!", column.name));
        else if (kSigns.contains(one.op))
            terms.push_back(fmt::format("{} {} {}", column.name, kSigns.at(one.op),
                                        write_operand(edited, column, one, use)));
        else
            refuse_condition(one);
    }
    return fmt::format("{}", fmt::join(terms, " && "));
}

void apply_change(EditedCollection& edited, const AddCheck& change) {
    if (change.where.empty()) refuse("bad_condition", "A check needs a condition.");
    const auto message = make_label(change.message);
    edited.text().add_after(edited.list_members().back(),
                            fmt::format("check {}{};",
                                        write_conditions(edited, change.where, ConditionUse::check),
                                        message.empty() ? "" : ", " + base::quote_json(message)));
}

void apply_change(EditedCollection& edited, const RemoveCheck& change) {
    auto& text = edited.text();
    for (const auto& check : edited.declared().checks)
        for (const auto item : edited.list_items())
            if (text.at(item.first + 1).position == check.tokens.front().position &&
                lang::spell(check.tokens) == change.condition)
                return text.remove(item);
    refuse("no_check", "The collection has no such check.");
}

void apply_change(EditedCollection& edited, const AddSignOff& change) {
    const auto& sign_off = change.sign_off;
    check_sign_off(sign_off);
    auto names = edited.list_used_names();
    edited.text().add_after(edited.list_items().back(),
                            write_sign_off(name_sign_off(sign_off, names), sign_off));
}

void apply_change(EditedCollection& edited, const AddView& change) {
    const auto name = require_free_name(edited.file(), change.name);
    const auto conditions = write_conditions(edited, change.where, ConditionUse::view);
    add_declaration(edited.text(), {"collection", "view"},
                    fmt::format("view {}{} = {}{}{};", base::quote_json(name),
                                change.needs_attention ? " attention" : "",
                                edited.collection().name,
                                conditions.empty() ? "" : " where " + conditions,
                                write_view_options(edited, change)));
}

void apply_change(EditedCollection& edited, const PublishView& change) {
    auto& text = edited.text();
    const auto view = find_view_declaration(text, change.name);
    if (!text.is(find_view_collection(text, view), edited.collection().name))
        refuse("no_view", "The source has no such view.");
    for (const auto& clause : list_column_clauses(text, view))
        if (text.is(clause.tokens.first, "publish")) text.remove_with_space(clause.tokens);
    text.insert_before(view.last, write_column_clause(edited, " publish ", change.columns));
}

void apply_change(EditedCollection& edited, const RemoveView& change) {
    edited.text().remove(find_view_declaration(edited.text(), change.name));
    edited.remove_translations(change.name);
}

void apply_change(EditedCollection& edited, const SetForm& change) {
    auto& text = edited.text();
    const auto& name = change.name;
    if (change.is_new)
        return add_declaration(text, {"collection", "view", "form"},
                               write_form(edited, require_free_name(edited.file(), name), change));
    text.replace(find_form_declaration(edited, name), write_form(edited, name, change));
    if (std::ranges::find(edited.file().forms, name, &lang::Form::name)->introduction ==
        change.introduction)
        return;
    for (const auto block : text.list_declarations()) {
        if (!text.is(block.first, "labels")) continue;
        for (const auto [first, last] : text.list_items(block))
            if (text.at(first).kind == lang::Token::Kind::text && text.at(first).text == name)
                text.replace({first, last}, text.spell({first, first + 2}) + ';');
    }
}

void apply_change(EditedCollection& edited, const RemoveForm& change) {
    edited.text().remove(find_form_declaration(edited, change.name));
    edited.remove_translations(change.name);
}

std::string add_table(EditedCollection& model, const AddTable& change) {
    auto taken = list_taken_names(model.file());
    ProposedSheet sheet{.label = require_label(change.label)};
    const auto table =
        change.retired.name_table(sheet.label, "list", taken.collections, taken.singulars);
    sheet.collection = table.collection;
    sheet.singular = table.singular;
    sheet.is_owned = model.collection().is_owned;
    auto& members = taken.members;
    members.reserve(sheet.collection);
    Member first{.label = require_label(change.column_label),
                 .is_private = change.is_column_private};
    first.name = members.add(first.label, sheet.singular);
    if (sheet.is_owned) first.readers = "(owner)";
    sheet.columns = {{first}};
    sheet.number = {
        .label = require_label(change.number_label), .kind = Kind::number, .is_key = true};
    sheet.number->name = members.add(sheet.number->label, sheet.singular);

    const auto choices = follow_table(model.file(), model.collection(), {});
    sheet.role = choices.role;
    add_declaration(model.text(), {"collection"}, write_collection(sheet, choices));
    const auto source = model.text().finish();
    return choices.audit.keeps_history ? source : decline_histories(source, {sheet.collection});
}

}  // namespace design
