// SPDX-License-Identifier: Apache-2.0
#include "design/member_edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "design/file_survey.hpp"
#include "design/formula.hpp"
#include "design/member_uses.hpp"
#include "lang/compiler.hpp"
#include "lang/types.hpp"
#include "registers/types/kind.hpp"

namespace design {

namespace {

void remove_from_view_columns(EditedCollection& edited, const std::string& name) {
    auto& text = edited.text();
    for (const auto view : text.list_declarations()) {
        const auto collection = find_view_collection(text, view);
        if (collection == 0 || !text.is(collection, edited.collection().name)) continue;
        for (const auto index : list_view_members(text, view)) {
            if (!text.is(index, name)) continue;
            if (text.is(index + 1, ","))
                text.replace({index, index + 2}, text.at(index + 2).text);
            else if (text.is(index - 1, ",") || text.is(index - 1, "show"))
                text.replace({index - 2, index}, text.spell({index - 2, index - 2}));
        }
    }
}

/// Only the compiler knows the type of a computed member or of a running number.
Member describe_operand(const lang::Type& record, const std::string& name) {
    const auto* field = lang::find_field(record, name);
    Member member{.name = name};
    if (field == nullptr) return member;
    member.kind = registers::kind_of(field->type);
    member.decimals = static_cast<std::size_t>(field->type.decimals);
    return member;
}

std::string write_calculation(const Edit& edit, const std::string& source) {
    constexpr std::array<std::pair<std::string_view, Operator>, 5> kSigns{
        {{"+", Operator::add},
         {"-", Operator::subtract},
         {"*", Operator::multiply},
         {"/", Operator::divide},
         {"months", Operator::add_months}}};
    const auto compiled = lang::compile(source);
    if (!compiled)
        refuse("bad_source", "The source has an error: " + compiled.error()[0].message + '.');
    const auto& record =
        std::ranges::find(compiled->file.collections, edit.collection, &lang::Collection::name)
            ->type;
    std::vector<Member> inputs;
    const auto read = [&](const std::string& operand) -> Formula {
        if (const auto number = Quantity::parse(operand)) return {.number = *number};
        inputs.push_back(describe_operand(record, operand));
        return {.what = Operator::column, .column = inputs.size() - 1};
    };
    const auto& [left, sign, right] = edit.calculation;
    const auto* found = std::ranges::find(kSigns, sign, &decltype(kSigns)::value_type::first);
    Formula formula{found == kSigns.end() ? Operator::add : found->second,
                    {read(left), read(right)}};
    auto written = write_formula(formula, inputs);
    if (const auto decimals = edit.member.decimals;
        written && written->kind == Kind::decimal && written->decimals != decimals) {
        const Formula count{.number = {static_cast<std::int64_t>(decimals)}};
        written = write_formula({Operator::round, {formula, count}}, inputs);
    }
    if (!written || found == kSigns.end() || inputs.empty())
        refuse("bad_formula", "A formula calculates with public numbers, or adds days or months "
                              "to a public date.");
    return written->source;
}

}  // namespace

void rename_member(EditedCollection& edited, const Edit& edit) {
    auto& text = edited.text();
    const auto& old_name = edit.member.name;
    const auto item = edited.find_member(old_name);
    const auto label = require_label(edit.member.label);
    const auto name = edited.choose_name(label, old_name);
    bool has_label = false;
    for (const auto& [entry, language] : edited.list_labels(old_name)) {
        text.replace(entry.first + 2, name);
        if (!text.is(entry.first + 3, ":")) continue;  // of a choice or a nested member
        if (language.empty()) has_label = true;
        if (language.empty() || language == edit.language)
            text.replace(entry.first + 4, base::quote_json(label));
    }
    if (name != old_name) {
        text.replace(find_member_name(text, item), name);
        const auto& former = edited.find_rules(old_name).former_names;
        auto was = item.last;
        while (!former.empty() && !(text.is(was, former[0]) && text.is(was - 1, "was"))) --was;
        text.insert_before(was, former.empty() ? " was " + old_name : old_name + ", ");
        edited.replace_in_title(old_name, '{' + name + '}');
        rename_uses(text, {edit.collection, edited.declared().singular, old_name, name});
    }
    if (const auto rule = edited.find_label(item))
        text.replace(rule + 1, base::quote_json(label));
    else if (!has_label)
        text.insert_before(item.last, write_label(name, label));
}

void add_member(EditedCollection& edited, const Edit& edit) {
    auto member = edit.member;
    member.label = require_label(member.label);
    member.name = edited.choose_name(member.label, {});
    member.is_optional = edit.value.empty();
    if (!edit.value.empty() && (member.is_private || member.kind == Kind::ref))
        refuse("bad_default", "The value of " + member.label +
                                  " must be empty, because the member is private or a reference.");
    if (!edit.value.empty()) member.default_literal = write_literal(member, edit.value);
    edited.prepare_member(member);
    edited.text().add_after(edited.list_members().back(), write_member(member));
}

void remove_member(EditedCollection& edited, const std::string& name) {
    auto& text = edited.text();
    const auto& rules = edited.find_rules(name);
    if (rules.is_key) refuse("removes_key", "A part of the key cannot be removed.");
    auto names = rules.former_names;
    names.insert(names.begin(), name);
    const auto items = edited.list_items();
    const auto list = std::ranges::find_if(items, [&text](auto one) {
        return text.is(one.first, "removed") && find_member_name(text, one) == 0;
    });
    if (list != items.end())
        text.insert_before(list->last, fmt::format(", {}", fmt::join(names, ", ")));
    else
        text.add_after(items.back(), fmt::format("removed {};", fmt::join(names, ", ")));
    text.remove(edited.find_member(name));
    for (const auto& [entry, language] : edited.list_labels(name)) text.remove(entry);
    // After a change of type, this check keeps the member required.
    for (const auto item : items)
        if (text.is(item.first, "check") &&
            text.spell({item.first + 1, item.first + 4}) == "exists(" + name + ')' &&
            (text.is(item.first + 5, ",") || item.first + 5 == item.last))
            text.remove(item);
    edited.replace_in_title(name, {});
    remove_from_view_columns(edited, name);
}

void add_choices(EditedCollection& edited, const Member& member) {
    auto& text = edited.text();
    const auto item = edited.find_member(member.name);
    const auto known = edited.describe(member.name).choices;
    std::string added;
    for (const auto& choice : member.choices)
        if (std::ranges::count(known, choice) == 0) added += ", " + base::quote_json(choice);
    if (known.empty()) refuse("bad_type", "The member " + member.name + " has no choices.");
    if (added.empty()) refuse("no_choices", "Name at least one new choice.");
    auto first = item.first;
    while (text.at(first).kind != lang::Token::Kind::text) ++first;
    text.insert_before(text.find_partner(first - 1), added);
}

void set_formula(EditedCollection& edited, const Edit& edit, const std::string& source) {
    auto& text = edited.text();
    const auto formula = write_calculation(edit, source);
    if (edit.member.name.empty()) {
        Member member{
            .label = require_label(edit.member.label), .kind = Kind::computed, .formula = formula};
        member.name = edited.choose_name(member.label, {});
        return text.add_after(edited.list_members().back(), write_member(member));
    }
    const auto old = find_formula(text, edited.find_member(edit.member.name));
    if (old.first == 0) refuse("bad_type", "The member " + edit.member.name + " has no formula.");
    text.replace(old, formula);
}

}  // namespace design
