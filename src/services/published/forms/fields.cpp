// SPDX-License-Identifier: Apache-2.0
#include "published/forms/fields.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "lang/utc_offset.hpp"
#include "registers/labels.hpp"
#include "registers/schema.hpp"
#include "registers/table.hpp"
#include "registers/time_zone.hpp"

namespace published {

namespace loose = base::loose;
using base::Json;

namespace {

using Labels = std::map<std::string, std::string>;

std::string find_label(const Labels& labels, const std::string& subject,
                       const std::string& otherwise) {
    return labels.contains(subject) ? labels.at(subject) : otherwise;
}

Control choose_control(const registers::MemberType& type, const Json& schema) {
    if (type.is(registers::kBooleanType) || !type.choices.empty()) return Control::choice;
    if (type.is(registers::kIntegerType)) return Control::integer;
    if (type.is(registers::kDecimalType)) return Control::decimal;
    if (type.is(registers::kDateType)) return Control::date;
    if (type.is(registers::kInstantType)) return Control::time;
    return loose::text_or_empty(schema, "format") == "text" ? Control::lines : Control::line;
}

/// The designer requires a column with a check, which makes an exception for old records while
/// the type of the column changes.
bool needs_answer(const Json& entry, const registers::Table& table, const std::string& column) {
    const auto lists = [&](const char* part, const std::string& text) {
        return std::ranges::count(loose::list_texts(entry, part), text) > 0;
    };
    if (table.defaults.contains(column) || lists("today", column) || lists("now", column))
        return false;
    const auto check = "exists(" + column + ')';
    return registers::requires_member(loose::member_or_null(entry, "schema"), column) ||
           lists("checks", check) ||
           lists("checks", check + " || exists(" + table.find_replaced(column) + ')') ||
           lists("checks", check + " || revision > 1");
}

std::vector<Field::Choice> list_choices(const Field& field, const Json& entry, const Labels& labels,
                                        const Words& words) {
    if (field.type.is(registers::kBooleanType))
        return {{"true", std::string{words.yes}}, {"false", std::string{words.no}}};
    const auto retired = loose::list_texts(loose::part_or_null(entry, {"retired", field.name}));
    std::vector<Field::Choice> choices;
    for (const auto& choice : field.type.choices)
        if (std::ranges::count(retired, choice) == 0)
            choices.push_back({choice, find_label(labels, field.name + '=' + choice, choice)});
    return choices;
}

}  // namespace

Questionnaire Questionnaire::make(const Json& contract, const registers::Form& form,
                                  const FormWords& words) {
    const auto list_labels = [&](const std::string& prefix) {
        return registers::choose_labels(contract, prefix, std::string{words.common->code});
    };
    const auto entry = registers::find_collection_entry(contract, form.collection);
    const auto table = registers::Table::parse(entry);
    const auto labels = list_labels(form.collection + '.');
    Questionnaire result{find_label(list_labels("view:"), form.name, form.name),
                         find_label(list_labels("comment:view:"), form.name, form.introduction)};
    auto zone_name = registers::read_time_zone(contract);
    if (zone_name.empty()) zone_name = "UTC" + lang::read_utc_offset(contract).write();
    const auto zone = text::find_time_zone(zone_name);
    for (const auto& column : form.columns) {
        const Json& stored = loose::part_or_null(entry, {"schema", "properties", column});
        const auto plain = contract::plain_schema(stored).value_or(stored);
        Field field{.name = column,
                    .label = find_label(labels, column, registers::write_in_words(column)),
                    .control = choose_control(table.type_of(column), plain),
                    .is_required = needs_answer(entry, table, column),
                    .type = table.type_of(column),
                    .zone_name = zone_name,
                    .zone = zone};
        // With a malformed schema, the field accepts no answer.
        if (auto parsed = contract::Schema::parse(plain)) field.schema = std::move(*parsed);
        field.choices = list_choices(field, entry, labels, *words.common);
        result.fields.push_back(std::move(field));
    }
    return result;
}

Json Questionnaire::describe() const {
    Json::Array items;
    for (const auto& field : fields) {
        Json::Array choices(field.choices.size());
        std::ranges::transform(field.choices, choices.begin(), &Field::Choice::label);
        items.push_back(Json::object({{"choices", std::move(choices)},
                                      {"label", field.label},
                                      {"name", field.name},
                                      {"private", field.type.is_private},
                                      {"required", field.is_required}}));
    }
    return Json::object(
        {{"fields", std::move(items)}, {"introduction", introduction}, {"title", title}});
}

}  // namespace published
