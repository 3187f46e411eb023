// SPDX-License-Identifier: Apache-2.0
#include "design/conversion.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "client/argument_fields.hpp"
#include "client/errors.hpp"
#include "design/choice_edits.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/formula_edits.hpp"
#include "design/member_uses.hpp"
#include "design/rights/right_edits.hpp"
#include "design/source_edits.hpp"
#include "design/text_length.hpp"
#include "design/upgrading/corrections.hpp"
#include "registers/types/changes.hpp"
#include "tables/fields/field_reader.hpp"
#include "text/normal_form.hpp"

namespace design {

using base::Json;

namespace {

registers::ChangingType to_changing_type(const auto& type) {
    return {type.kind, type.decimals, type.is_private};
}

bool has_same_type(const Member& old, const NewType& next) {
    return to_changing_type(old).has_values_of(to_changing_type(next));
}

bool is_convertible(const Member& old, const NewType& next) {
    return (has_same_type(old, next) && next.characters) ||
           registers::is_convertible(to_changing_type(old), to_changing_type(next));
}

void require_changeable(EditedCollection& edited, const Member& old, const NewType& next) {
    const auto& declared = edited.declared();
    const auto item = edited.find_member(old.name);
    const auto is_fixed = [](const lang::MemberRules& rules) {
        return rules.is_key || rules.is_initial || rules.office_pattern;
    };
    if (find_formula(edited.text(), item).first != 0 || is_fixed(edited.find_rules(old.name)))
        refuse("fixed_type", "The type of a key, a number of the office, a computed or an "
                             "`initial` member cannot change.");
    const bool is_list_or_record =
        old.kind == Kind::file &&
        !edited.text().is(find_plain_type(edited.text(), item).first, "file");
    if (std::ranges::any_of(declared.members, [](auto& one) { return !one.successor.empty(); }))
        refuse("conversion_open",
               "Another type in this collection is changing. Finish that first.");
    if (is_list_or_record || !is_convertible(old, next))
        refuse(
            "bad_conversion",
            "A text can become a choice, a number, a date, an e-mail address, a truth value or a "
            "reference. A number can get more decimals. Both can become numbers of the office. A "
            "public value can become private, and a private one public.");
}

/// A member with a default keeps it, because old records can lack the member.
std::string write_frozen_member(const Member& old, const std::string& type,
                                const lang::MemberRules& rules, const std::string& successor) {
    return fmt::format("{}{}: {}{}{}{}{} replaced by {} label {};", old.name,
                       rules.value ? "" : "?", old.is_private ? "private" + old.readers + ' ' : "",
                       type, rules.is_unique && !rules.value ? " unique" : "",
                       rules.value ? " initial " + rules.value_source : "",
                       rules.former_names.empty()
                           ? ""
                           : fmt::format(" was {}", fmt::join(rules.former_names, ", ")),
                       successor, base::quote_json(old.label));
}

/// Moves the labels to the new member.  Returns the one that its declaration needs, if any.
std::string move_labels(EditedCollection& edited, const Member& old, const Member& next) {
    auto& text = edited.text();
    auto label = old.name;
    std::ranges::replace(label, '_', ' ');
    if (label[0] >= 'a') label[0] = static_cast<char>(label[0] - 'a' + 'A');
    if (const auto rule = edited.find_label(edited.find_member(old.name)))
        label = text.at(rule + 1).text;
    for (const auto& [entry, language] : edited.list_labels(old.name)) {
        const bool is_of_choice = text.is(entry.first + 3, ".");
        if (is_of_choice && next.kind != Kind::choice) continue;
        text.replace(entry.first + 2, next.name);
        if (!is_of_choice && language.empty()) label.clear();
    }
    return label;
}

}  // namespace

std::string write_unconverted_case(const std::string& old, bool tells_by_member) {
    return tells_by_member ? " || exists(" + old + ')' : " || revision > 1";
}

std::string begin_conversion(EditedCollection& edited, const ConvertColumn& change) {
    auto& text = edited.text();
    const auto& table = edited.collection().name;
    auto old = edited.describe(change.column);
    auto next = change.type.make_column(change.old_label);
    require_changeable(edited, old, change.type);
    const auto item = edited.find_member(old.name);
    const auto& rules = edited.find_rules(old.name);
    const auto old_type = text.spell(find_plain_type(text, item));
    const bool keeps_type = has_same_type(old, change.type);
    if (keeps_type) next.choices = old.choices;
    edited.prepare_member(next);
    old.readers = next.readers;
    old.label = require_label(change.old_label);
    next.name = edited.list_used_names().add(old.name, edited.declared().singular);
    convert_in_rights(edited, old.name, next);
    next.label = move_labels(edited, old, next);
    auto type =
        keeps_type ? old_type + write_retired(rules.retired_choices) : write_member_type(next);
    // A number keeps its range when it gets more decimals.
    if (!keeps_type && next.kind == Kind::decimal &&
        (old.kind == Kind::integer || old.kind == Kind::decimal) && old_type.contains(".."))
        type = fmt::format("decimal({}, {}", next.decimals,
                           text::clean(old_type.substr(old_type.find_last_of("(,") + 1)));
    if (keeps_type && change.type.characters) type = write_resized_type(edited, change);

    text.replace(item, fmt::format("{}?: {}{}{}{};", next.name,
                                   next.is_private ? "private" + next.readers + ' ' : "", type,
                                   rules.is_unique && !next.is_private && next.kind != Kind::number
                                       ? " unique"
                                       : "",
                                   write_label(next.name, next.label)));
    text.add_after(item, write_frozen_member(old, old_type, rules, next.name));
    // A member with a default always exists.  An optional one is absent if its cell was erased
    // before an earlier change of type.
    const auto unconverted = write_unconverted_case(old.name, !rules.value && !old.is_optional);
    // A new member must be optional, so a check takes over.
    if (!old.is_optional)
        text.add_after(edited.list_members().back(),
                       fmt::format("check exists({}){}, {};", next.name, unconverted,
                                   base::quote_json(require_label(change.missing_message))));
    for (const auto& [check, condition] : edited.list_checks("exists(" + old.name + ')'))
        text.insert_before(condition.last + 1, unconverted);
    edited.replace_in_title(old.name, '{' + next.name + '}');
    rename_uses(text, {table, edited.declared().singular, old.name, next.name, false});
    rename_derived_input(edited, old.name, next.name);
    auto source = text.finish();
    require_no_use_left(apply_edit(source, {table, RemoveColumn{old.name}}), "member_used");
    return source;
}

CheckedCells check_cells(const std::string& name, const Json& schema,
                         std::span<const std::string> cells, const Spellings& spellings,
                         const client::Clock& clock) {
    auto properties = Json::object();
    properties.set(name, schema);
    const client::ArgumentFields fields{"convert",
                                        Json::object({{"additionalProperties", false},
                                                      {"properties", std::move(properties)},
                                                      {"required", Json::Array{}},
                                                      {"type", "object"}})};
    if (fields.fields().size() != 1) throw client::RefusedError{"The schema has no simple type."};
    const auto& field = fields.fields().front();
    tables::FieldReader reader{field,
                               {.header = {},
                                .date_order = spellings.date_order,
                                .decimal_mark = spellings.decimal_mark,
                                .today = tables::write_today(clock)}};
    for (const auto& cell : cells) reader.survey({cell, cell});
    if (auto question = reader.finish_survey()) return {{std::move(*question)}, {}};
    const bool is_number = field.has_format(contract::Format::Kind::decimal) ||
                           base::loose::member_or_null(schema, "type") == Json{"integer"};
    CheckedCells checked;
    for (std::size_t index = 0; index < cells.size(); ++index) {
        std::vector<tables::Remark> warnings;
        const auto value = reader.read({cells[index], cells[index]}, warnings);
        // A file keeps its 007 after an import, but here the text goes.
        if (is_number && tables::has_leading_zero(cells[index]))
            warnings.push_back(tables::describe_doubt(tables::Doubt::shown_code, name, 0));
        if (!value)
            checked.remarks.push_back({index, value.error(), true});
        else if (!field.parse(text::clean(*value)))
            checked.remarks.push_back(
                {index, reader.make_remark("invalid", "must be " + field.describe() + '.'), true});
        else if (!warnings.empty() && !reader.is_text())
            checked.remarks.push_back(
                {index, warnings.front(), warnings.front().code == tables::kEarlyYearCode});
    }
    return checked;
}

void report_duplicates(std::span<const std::string> cells, CheckedCells& checked) {
    std::map<std::string_view, int> counts;
    for (const auto& cell : cells) ++counts[cell];
    for (std::size_t index = 0; index < cells.size(); ++index)
        if (!cells[index].empty() && counts.at(cells[index]) > 1)
            checked.remarks.push_back(
                {index, {"duplicate", "Another record has this number too."}, true});
}

}  // namespace design
