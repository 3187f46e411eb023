// SPDX-License-Identifier: Apache-2.0
#include "design/choice_edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <optional>

#include "base/json.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/scope.hpp"
#include "design/member_uses.hpp"
#include "design/names.hpp"
#include "design/rights/right_edits.hpp"
#include "registers/labels.hpp"

namespace design {

namespace {

std::vector<std::string> require_choices(const EditedCollection& edited, const std::string& name) {
    auto choices = edited.describe(name).choices;
    if (choices.empty()) refuse("bad_type", "The member " + name + " has no choices.");
    return choices;
}

/// Returns the stored text of the choice that has this text or this label.
std::optional<std::string> find_named_choice(const EditedCollection& edited,
                                             const std::string& member, const std::string& name) {
    if (std::ranges::contains(require_choices(edited, member), name)) return name;
    for (const auto& [language, path, label, comment] : edited.file().labels)
        if (label == name && path.size() == 3 && path[0].text == edited.collection().name &&
            path[1].text == member)
            return path[2].text;
    return std::nullopt;
}

/// Returns the bracket after the last choice of a member.
std::size_t find_end_of_choices(const SourceText& text, TokenRange member) {
    auto first = member.first;
    while (text.at(first).kind != lang::Token::Kind::text) ++first;
    return text.find_partner(first - 1);
}

void replace_retired(EditedCollection& edited, const std::string& name,
                     const std::vector<lang::Token>& retired) {
    auto& text = edited.text();
    const auto item = edited.find_member(name);
    for (auto word = item.first; word < item.last; ++word) {
        if (!text.is(word, "retired") || text.at(word + 1).kind != lang::Token::Kind::text)
            continue;
        auto last = word + 1;
        while (text.is(last + 1, ",")) last += 2;
        text.replace({word - 1, last}, text.spell({word - 1, word - 1}));
    }
    text.insert_before(item.last, write_retired(retired));
}

/// An empty language means all.
void add_label_statement(SourceText& text, const std::string& language,
                         const std::string& statement) {
    const auto declarations = text.list_declarations();
    for (const auto block : declarations)
        if (text.is(block.first, "labels") &&
            text.at(block.first + 1).text == (language.empty() ? "{" : language) &&
            !text.list_items(block).empty())
            return text.add_after(text.list_items(block).back(), statement);
    text.add_after(declarations.back(),
                   fmt::format("\nlabels {}{{\n    {}\n}}",
                               language.empty() ? "" : base::quote_json(language) + ' ',
                               statement));
}

void add_choice_label(EditedCollection& edited, const std::string& column,
                      const std::string& choice, const std::string& language,
                      const std::string& label) {
    add_label_statement(edited.text(), language,
                        fmt::format("{}.{}.{}: {};", edited.collection().name, column,
                                    base::quote_json(choice), base::quote_json(label)));
}

bool is_label_of_choice(const SourceText& text, TokenRange entry, const std::string& choice) {
    return text.is(entry.first + 3, ".") && text.at(entry.first + 4).text == choice;
}

}  // namespace

void require_stored_choice(const EditedCollection& edited, const std::string& member,
                           const std::string& choice) {
    if (!std::ranges::contains(require_choices(edited, member), choice))
        refuse("no_choice", "The column has no such choice.");
}

void apply_change(EditedCollection& edited, const AddChoices& change) {
    auto retired = edited.find_rules(change.column).retired_choices;
    std::size_t restored = 0;
    std::string added;
    for (const auto& choice : change.choices) {
        const auto known = find_named_choice(edited, change.column, choice);
        if (!known) added += ", " + base::quote_json(choice);
        restored += std::erase_if(retired, [&](const auto& one) { return one.text == known; });
    }
    if (added.empty() && restored == 0) refuse("no_choices", "Name at least one new choice.");
    auto& text = edited.text();
    text.insert_before(find_end_of_choices(text, edited.find_member(change.column)), added);
    if (restored > 0) replace_retired(edited, change.column, retired);
}

void apply_change(EditedCollection& edited, const RenameChoice& change) {
    require_stored_choice(edited, change.column, change.choice);
    const auto& name = change.column;
    const auto label = require_label(change.label);
    // An import takes both the stored text and the label, so neither may mean two choices.
    if (find_named_choice(edited, name, label).value_or(change.choice) != change.choice)
        refuse("choice_taken", "Another choice has or had this name. Choose another one.");
    auto& text = edited.text();
    bool has_common_label = false;
    for (const auto& [entry, language] : edited.list_labels(name)) {
        if (!is_label_of_choice(text, entry, change.choice)) continue;
        if (language.empty()) has_common_label = true;
        if (language.empty() || language == change.language)
            text.replace(entry.last - 1, base::quote_json(label));
    }
    if (!has_common_label) add_choice_label(edited, change.column, change.choice, "", label);
}

void apply_change(EditedCollection& edited, const ColourChoice& change) {
    constexpr std::array kColours{"grey",  "red",  "orange", "yellow",
                                  "green", "blue", "purple", "brown"};
    require_stored_choice(edited, change.column, change.choice);
    const auto& colour = change.colour;
    if (!colour.empty() && !std::ranges::contains(kColours, colour))
        refuse("bad_colour", fmt::format("The colours are {}.", fmt::join(kColours, ", ")));
    // Stored sources have this prefix, which keeps a colour apart from a choice called "red".
    const auto label = "tint-" + colour;
    auto& text = edited.text();
    for (const auto& [entry, language] : edited.list_labels(change.column))
        if (language == registers::kColourLanguage &&
            is_label_of_choice(text, entry, change.choice))
            return colour.empty() ? text.remove(entry)
                                  : text.replace(entry.last - 1, base::quote_json(label));
    if (!colour.empty())
        add_choice_label(edited, change.column, change.choice, registers::kColourLanguage, label);
}

void apply_change(EditedCollection& edited, const SetGroup& change) {
    auto& text = edited.text();
    const auto& table = edited.collection().name;
    const auto name = make_label(change.name);
    for (const auto block : text.list_declarations()) {
        if (!text.is(block.first, "labels") ||
            text.at(block.first + 1).text != registers::kGroupLanguage)
            continue;
        for (const auto entry : text.list_items(block))
            if (text.at(entry.first).text == table && text.is(entry.first + 1, ":"))
                return name.empty() ? text.remove(entry)
                                    : text.replace(entry.last - 1, base::quote_json(name));
    }
    if (!name.empty())
        add_label_statement(text, registers::kGroupLanguage,
                            fmt::format("{}: {};", table, base::quote_json(name)));
}

void apply_change(EditedCollection& edited, const RenameTable& change) {
    auto& text = edited.text();
    const auto& table = edited.collection().name;
    const auto label = require_label(change.label);
    const auto scope = FormulaScope::of_source(edited.file(), change.language);
    for (const auto& other : edited.file().collections)
        if (other.name != table && scope.label_of(other.name) == label)
            refuse("table_taken", "Another table is called " + label + ". Choose another name.");
    std::map<std::string, std::string> wanted{{table, label}};
    if (const auto singular = make_label(change.singular_label); !singular.empty())
        wanted.emplace(edited.declared().singular, singular);
    auto missing = wanted;  // these have no label for all languages yet
    const auto range = edited.range();
    for (auto index = range.first + 2; index < text.find_partner(range.last); ++index)
        if (text.is(index, "label") && text.at(index + 1).kind == lang::Token::Kind::text) {
            text.replace(index + 1, base::quote_json(label));
            missing.erase(table);
        }
    for (const auto block : text.list_declarations()) {
        if (!text.is(block.first, "labels")) continue;
        const bool is_for_all = text.is(block.first + 1, "{");
        if (!is_for_all && text.at(block.first + 1).text != change.language) continue;
        for (const auto entry : text.list_items(block))
            for (const auto& [name, new_label] : wanted) {
                if (!text.is(entry.first, name) || !text.is(entry.first + 1, ":")) continue;
                text.replace(entry.first + 2, base::quote_json(new_label));
                if (is_for_all) missing.erase(name);
            }
    }
    std::vector<std::string> statements;
    statements.reserve(missing.size());
    for (const auto& [name, new_label] : missing)
        statements.push_back(fmt::format("{}: {};", name, base::quote_json(new_label)));
    if (!statements.empty())
        add_label_statement(text, "", fmt::format("{}", fmt::join(statements, " ")));
}

void apply_change(EditedCollection& edited, const RetireChoice& change) {
    require_stored_choice(edited, change.column, change.choice);
    const auto& rules = edited.find_rules(change.column);
    auto retired = rules.retired_choices;
    if (std::ranges::contains(retired, change.choice, &lang::Token::text)) return;
    retired.emplace_back().text = change.choice;
    if (retired.size() == require_choices(edited, rules.name).size())
        refuse("last_choice", "At least one choice must remain.");
    if (rules.value && rules.value->text == change.choice)
        refuse("default_choice", "New records get this choice, so it cannot be retired.");
    require_no_step_to(edited, rules.name, change.choice);
    replace_retired(edited, rules.name, retired);
}

void apply_change(EditedCollection& edited, const SetFirstState& change) {
    require_stored_choice(edited, change.column, change.choice);
    auto& text = edited.text();
    const auto item = edited.find_member(change.column);
    const auto type = find_plain_type(text, item);
    if (const auto word = text.find({type.last, item.last}, "default"))
        return text.replace(word + 1, base::quote_json(change.choice));
    auto member = edited.describe(change.column);
    std::erase(member.choices, change.choice);
    member.choices.insert(member.choices.begin(), change.choice);
    text.replace(type, write_member_type(member));
}

std::string write_retired(const std::vector<lang::Token>& choices) {
    std::string rule;
    for (const auto& choice : choices)
        rule += (rule.empty() ? " retired " : ", ") + base::quote_json(choice.text);
    return rule;
}

}  // namespace design
