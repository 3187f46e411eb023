// SPDX-License-Identifier: Apache-2.0
#include "design/rule_edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string_view>
#include <utility>
#include <vector>

#include "design/file_survey.hpp"
#include "design/member_uses.hpp"
#include "design/proposed_source.hpp"
#include "design/second_workbook/added_tables.hpp"
#include "lang/cursor.hpp"
#include "lang/rights/forms.hpp"

namespace design {

namespace {

[[noreturn]] void refuse_comparison(const Comparison& comparison) {
    refuse("bad_condition", "The condition for " + comparison.member + " is incomplete.");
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
    if (!member.is_private || member.kind == Kind::boolean) return false;
    if (member.kind == Kind::integer || member.kind == Kind::decimal)
        return value.find_first_not_of("0.") != std::string::npos;
    if (member.name.contains('.')) return std::ranges::count(member.choices, value) == 0;
    // The declaration has the choices of a member, and the texts that a formula can give.
    const auto [first, last] = edited.find_member(member.name);
    for (auto index = first; index < last; ++index)
        if (const auto& token = edited.text().at(index);
            token.kind == lang::Token::Kind::text && token.text == value)
            return false;
    return std::ranges::count(member.choices, value) == 0;
}

/// Whether the comparison is a limit for a derived number, as in "the balance is at least 100".
/// Two equal limits select one value, which can be that of a person.
bool is_derived_limit(const Member& member, const Comparison& comparison,
                      const std::vector<Comparison>& all) {
    const auto is_limit = [&](const Comparison& one) {
        return one.member == member.name && one.values.size() == 1 &&
               std::ranges::count(std::array{"lt", "le", "gt", "ge"}, one.relation) > 0;
    };
    const auto is_equal_opposite = [&](const Comparison& one) {
        return is_limit(one) &&
               one.relation.starts_with('l') != comparison.relation.starts_with('l') &&
               write_literal(member, one.values[0]) == write_literal(member, comparison.values[0]);
    };
    return member.is_derived && (member.kind == Kind::integer || member.kind == Kind::decimal) &&
           is_limit(comparison) && std::ranges::none_of(all, is_equal_opposite);
}

std::string write_operand(const EditedCollection& edited, const Member& member,
                          const Comparison& comparison, const Edit& edit) {
    const auto& [name, relation, values, variable, days, other] = comparison;
    if (!other.empty()) return describe_checked(edited, other).name;
    if (variable == "today" && days != 0)
        return fmt::format("today {} {} days", days < 0 ? '-' : '+', std::abs(days));
    if (variable == "today" || variable == "now" || variable == "caller" ||
        variable == "organisation")
        return variable;
    if (values.empty() || (values.size() > 1 && relation != "in")) refuse_comparison(comparison);
    auto literals = values;
    for (auto& literal : literals) {
        // A view can come from the filters of a list.  The user types the value of a right for it.
        if (edit.verb == Edit::Verb::add_view && may_be_secret(edited, member, literal) &&
            !is_derived_limit(member, comparison, edit.conditions))
            refuse("private_literal", "A view of the register is public permanently, so it can "
                                      "compare a private column only with a choice, yes or no, "
                                      "zero or today, and a derived number also with a limit. Save "
                                      "the view for yourself instead.");
        literal = write_literal(member, literal);
    }
    return relation == "in" ? fmt::format("[{}]", fmt::join(literals, ", ")) : literals[0];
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

std::string write_view_options(const EditedCollection& edited, const ViewChoices& view) {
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
    if (std::ranges::count(file.views, name, &lang::View::name) > 0)
        refuse("view_taken", "Another view is called " + name + ". Choose another name.");
    if (std::ranges::count(file.forms, name, &lang::Form::name) > 0)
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

std::string write_form(const EditedCollection& edited, const std::string& name, const Edit& edit) {
    const auto& introduction = edit.introduction;
    if (const auto mistake = lang::find_form_mistake(name, edit.view.columns.size(), introduction))
        refuse("bad_form", fmt::format("The form is not valid: {}.", *mistake));
    return fmt::format("form {} = {}{}{};", base::quote_json(name), edit.collection,
                       write_column_clause(edited, " ask ", edit.view.columns),
                       introduction.empty() ? ""
                                            : " introduction " + base::quote_json(introduction));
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

std::string write_comparisons(const EditedCollection& edited, const Edit& edit) {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kSigns{{{"eq", "=="},
                                                                                   {"ne", "!="},
                                                                                   {"lt", "<"},
                                                                                   {"le", "<="},
                                                                                   {"gt", ">"},
                                                                                   {"ge", ">="},
                                                                                   {"in", "in"}}};
    std::vector<std::string> terms;
    for (const auto& one : edit.conditions) {
        const auto member = edit.verb != Edit::Verb::add_check
                                ? edited.describe(one.member)
                                : describe_checked(edited, one.member);
        const auto* sign =
            std::ranges::find(kSigns, one.relation, &decltype(kSigns)::value_type::first);
        if (one.relation == "empty" || one.relation == "not_empty")
            terms.push_back(
                fmt::format("{}exists({})", one.relation == "empty" ? "!" : "", member.name));
        else if (sign != kSigns.end())
            terms.push_back(fmt::format("{} {} {}", member.name, sign->second,
                                        write_operand(edited, member, one, edit)));
        else
            refuse_comparison(one);
    }
    return fmt::format("{}", fmt::join(terms, " && "));
}

void declare_check(EditedCollection& edited, const Edit& edit) {
    if (edit.conditions.empty()) refuse("bad_condition", "A check needs a condition.");
    const auto message = make_label(edit.value);
    edited.text().add_after(edited.list_members().back(),
                            fmt::format("check {}{};", write_comparisons(edited, edit),
                                        message.empty() ? "" : ", " + base::quote_json(message)));
}

void delete_check(EditedCollection& edited, const std::string& condition) {
    auto& text = edited.text();
    for (const auto& check : edited.declared().checks)
        for (const auto item : edited.list_items())
            if (text.at(item.first + 1).position == check.tokens.front().position &&
                lang::spell(check.tokens) == condition)
                return text.remove(item);
    refuse("no_check", "The collection has no such check.");
}

void declare_sign_off(EditedCollection& edited, const SignOffChoices& sign_off) {
    check_sign_off(sign_off);
    auto names = edited.list_used_names();
    edited.text().add_after(edited.list_items().back(),
                            write_sign_off(name_sign_off(sign_off, names), sign_off));
}

void declare_view(EditedCollection& edited, const Edit& edit) {
    const auto name = require_free_name(edited.file(), edit.value);
    const auto conditions = write_comparisons(edited, edit);
    add_declaration(edited.text(), {"collection", "view"},
                    fmt::format("view {}{} = {}{}{};", base::quote_json(name),
                                edit.view.needs_attention ? " attention" : "", edit.collection,
                                conditions.empty() ? "" : " where " + conditions,
                                write_view_options(edited, edit.view)));
}

void set_published_columns(EditedCollection& edited, const Edit& edit) {
    auto& text = edited.text();
    const auto view = find_view_declaration(text, edit.value);
    if (!text.is(find_view_collection(text, view), edit.collection))
        refuse("no_view", "The source has no such view.");
    for (const auto& clause : list_column_clauses(text, view))
        if (text.is(clause.tokens.first, "publish")) text.remove_with_space(clause.tokens);
    text.insert_before(view.last, write_column_clause(edited, " publish ", edit.view.published));
}

void delete_view(EditedCollection& edited, const std::string& name) {
    edited.text().remove(find_view_declaration(edited.text(), name));
    edited.remove_translations(name);
}

void declare_form(EditedCollection& edited, const Edit& edit) {
    add_declaration(edited.text(), {"collection", "view", "form"},
                    write_form(edited, require_free_name(edited.file(), edit.value), edit));
}

void replace_form(EditedCollection& edited, const Edit& edit) {
    auto& text = edited.text();
    const auto& name = edit.value;
    text.replace(find_form_declaration(edited, name), write_form(edited, name, edit));
    if (std::ranges::find(edited.file().forms, name, &lang::Form::name)->introduction ==
        edit.introduction)
        return;
    for (const auto block : text.list_declarations()) {
        if (!text.is(block.first, "labels")) continue;
        for (const auto [first, last] : text.list_items(block))
            if (text.at(first).kind == lang::Token::Kind::text && text.at(first).text == name)
                text.replace({first, last}, text.spell({first, first + 2}) + ';');
    }
}

void delete_form(EditedCollection& edited, const std::string& name) {
    edited.text().remove(find_form_declaration(edited, name));
    edited.remove_translations(name);
}

void declare_collection(EditedCollection& model, const Edit& edit) {
    auto taken = list_taken_names(model.file());
    ProposedSheet sheet{.label = require_label(edit.value), .columns = {{edit.member}}};
    const auto table =
        edit.retired.name_table(sheet.label, "list", taken.collections, taken.singulars);
    sheet.collection = table.collection;
    sheet.singular = table.singular;
    sheet.is_owned = model.collection().is_owned;
    auto& members = taken.members;
    members.reserve(sheet.collection);
    auto& first = sheet.columns[0].member;
    first = {.label = require_label(first.label), .is_private = first.is_private};
    first.name = members.add(first.label, sheet.singular);
    if (sheet.is_owned) first.readers = "(owner)";
    sheet.number = {
        .label = require_label(edit.number_label), .kind = Kind::number, .is_key = true};
    sheet.number->name = members.add(sheet.number->label, sheet.singular);

    const auto choices = follow_table(model.declared(), {});
    sheet.role = choices.role;
    add_declaration(model.text(), {"collection"}, write_collection(sheet, choices));
}

}  // namespace design
