// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/form_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

namespace registers {

namespace {

/// Other sentences tell about a renamed or converted column.
std::vector<Form> list_renamed_forms(const Register& before, const Register& after) {
    auto forms = before.forms;
    for (auto& form : forms)
        for (auto& column : form.columns) column = after.find_present_path(form.collection, column);
    return forms;
}

/// `old` is null for a new form.
void announce_form(const Form* old, const Form& form, ContractDifference& result) {
    const auto name = base::quote_json(form.name);
    const auto columns = fmt::format("{}", fmt::join(form.columns, ", "));
    if (old == nullptr)
        result.say(
            {"form.new",
             "The form {} is new: anybody, without signing in, can send {} for {}. A "
             "manager must switch it on for a node, and the staff accept or reject each entry."},
            name, columns, form.collection);
    else if (old->collection != form.collection || old->columns != form.columns)
        result.say({"form.changed", "The form {} now asks for {} of {}."}, name, columns,
                   form.collection);
    const auto announce_text = [&](std::string Form::* text, Wording if_new, Wording if_removed) {
        if (form.*text == (old == nullptr ? "" : old->*text)) return;
        if ((form.*text).empty())
            result.say(if_removed, name);
        else
            result.say(if_new, name, base::quote_json(form.*text));
    };
    announce_text(&Form::office, {"form.office", "The office that the form {} names is {}."},
                  {"form.no_office", "The form {} now names the organisation of its node."});
    announce_text(&Form::declaration,
                  {"form.declaration", "The declaration that the form {} requires is {}."},
                  {"form.no_declaration", "The form {} no longer requires a declaration."});
    announce_text(&Form::introduction,
                  {"form.introduction", "The introduction of the form {} is {}."},
                  {"form.no_introduction", "The form {} no longer has an introduction."});
}

}  // namespace

void describe_form_changes(const Register& before, const Register& after,
                           ContractDifference& result) {
    const auto old = list_renamed_forms(before, after);
    const auto& forms = after.forms;
    for (const auto& form : forms) {
        const auto earlier = std::ranges::find(old, form.name, &Form::name);
        announce_form(earlier == old.end() ? nullptr : &*earlier, form, result);
    }
    for (const auto& form : old)
        if (!std::ranges::contains(forms, form.name, &Form::name))
            result.say({"form.removed", "The form {} is removed."}, base::quote_json(form.name));
}

}  // namespace registers
