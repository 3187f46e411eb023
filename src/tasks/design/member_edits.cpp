// SPDX-License-Identifier: Apache-2.0
#include "design/member_edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "design/conversion.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/formula_edits.hpp"
#include "design/member_uses.hpp"
#include "design/rights/certificate_edits.hpp"
#include "design/rights/right_edits.hpp"
#include "design/rule_edits.hpp"
#include "design/text_length.hpp"
#include "registers/types/kind.hpp"

namespace design {

namespace {

void remove_from_view_columns(EditedCollection& edited, const std::string& name) {
    auto& text = edited.text();
    for (const auto view : text.list_declarations()) {
        const auto collection = find_view_collection(text, view);
        if (collection == 0) continue;
        const auto is_lost = [&](const std::string& path) {
            return passes_member(text, text.at(collection).text, path, edited.collection().name,
                                 name);
        };
        for (auto& clause : list_column_clauses(text, view)) {
            if (std::erase_if(clause.columns, is_lost) == 0) continue;
            if (clause.columns.empty() && text.is(view.first, "form"))
                apply_change(edited, RemoveForm{text.at(view.first + 1).text});
            else
                rewrite_clause(text, clause);
        }
    }
}

/// While a required column is converted, its check also accepts the old member.
void require_successor(EditedCollection& edited, const std::string& name) {
    const auto required = "exists(" + edited.find_rules(name).successor + ')';
    for (const bool tells_by_member : {true, false})
        for (const auto& [check, condition] :
             edited.list_checks(required + write_unconverted_case(name, tells_by_member)))
            edited.text().replace(condition, required);
}

void remove_requirement(EditedCollection& edited, const std::string& name) {
    for (const auto& [check, condition] : edited.list_checks("exists(" + name + ')'))
        edited.text().remove(check);
}

void require_entered_value(const EditedCollection& edited, const std::string& name) {
    const bool has_formula = find_formula(edited.text(), edited.find_member(name)).first != 0;
    const auto is_set_by_contract = [](const lang::MemberRules& rules) {
        return rules.is_key || rules.is_initial || rules.value.has_value();
    };
    if (has_formula || is_set_by_contract(edited.find_rules(name)))
        refuse("fixed_requirement",
               "A key, a formula or a column with a default cannot become required or optional.");
    if (!edited.find_rules(name).successor.empty() ||
        std::ranges::contains(edited.declared().members, name, &lang::MemberRules::successor))
        refuse("conversion_open", "The type of this column is changing. Finish that first.");
}

}  // namespace

void apply_change(EditedCollection& edited, const RenameColumn& change) {
    auto& text = edited.text();
    const auto& old_name = change.column;
    const auto item = edited.find_member(old_name);
    const auto label = require_label(change.label);
    auto name = edited.choose_name(label, old_name);
    // It has no `was`, so saved filters and programs would not find it under another name.
    if (edited.is_derived(old_name)) name = old_name;
    bool has_label = false;
    for (const auto& [entry, language] : edited.list_labels(old_name)) {
        text.replace(entry.first + 2, name);
        if (!text.is(entry.first + 3, ":")) continue;  // of a choice or a nested member
        if (language.empty()) has_label = true;
        if (language.empty() || language == change.language)
            text.replace(entry.first + 4, base::quote_json(label));
    }
    if (name != old_name) {
        text.replace(find_member_name(text, item), name);
        const auto& former = edited.find_rules(old_name).former_names;
        auto was = item.last;
        while (!former.empty() && !(text.is(was, former[0]) && text.is(was - 1, "was"))) --was;
        text.insert_before(was, former.empty() ? " was " + old_name : old_name + ", ");
        edited.replace_in_title(old_name, '{' + name + '}');
        rename_uses(text, {edited.collection().name, edited.declared().singular, old_name, name});
        rename_in_rights(edited, old_name, name);
        rename_derived_input(edited, old_name, name);
    }
    if (const auto rule = edited.find_label(item))
        text.replace(rule + 1, base::quote_json(label));
    else if (!has_label)
        text.insert_before(item.last, write_label(name, label));
}

void apply_change(EditedCollection& edited, const AddColumn& change) {
    auto member = change.type.make_column(require_label(change.label));
    if (member.kind == Kind::number || member.kind == Kind::computed)
        refuse("bad_type", "A new column cannot have this type.");
    member.name = edited.choose_name(member.label, {});
    member.is_optional = change.default_value.empty();
    if (change.type.characters) member.characters = require_length(change.type.characters);
    if (!change.default_value.empty() && (member.is_private || member.kind == Kind::ref))
        refuse("bad_default", "The value of " + member.label +
                                  " must be empty, because the member is private or a reference.");
    if (!change.default_value.empty())
        member.default_literal = write_literal(member, change.default_value);
    edited.prepare_member(member);
    edited.text().add_after(edited.list_members().back(), write_member(member));
}

void apply_change(EditedCollection& edited, const SetRequired& change) {
    const auto& name = change.column;
    require_entered_value(edited, name);
    auto& text = edited.text();
    const bool is_optional = edited.describe(name).is_optional;
    const auto condition = "exists(" + name + ')';
    if (!change.is_required) {
        remove_requirement(edited, name);
        if (!is_optional)
            text.replace(find_member_name(text, edited.find_member(name)), name + '?');
    } else if (is_optional && edited.list_checks(condition).empty()) {
        // A message of its own would keep the old label after a renaming.
        text.add_after(edited.list_members().back(), "check " + condition + ';');
    }
}

void declare_removed(EditedCollection& edited, const std::string& name) {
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
}

void apply_change(EditedCollection& edited, const RemoveColumn& change) {
    const auto& name = change.column;
    require_no_certified_use(edited, name);
    auto& text = edited.text();
    if (!edited.is_derived(name)) {
        require_successor(edited, name);
        declare_removed(edited, name);
        remove_from_rights(edited, name);
    }
    require_no_derived_use(edited, name);
    text.remove(edited.find_member(name));
    for (const auto& [entry, language] : edited.list_labels(name)) text.remove(entry);
    remove_requirement(edited, name);
    edited.replace_in_title(name, {});
    remove_from_view_columns(edited, name);
}

}  // namespace design
