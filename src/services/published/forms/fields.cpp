// SPDX-License-Identifier: Apache-2.0
#include "published/forms/fields.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "zones/zones.hpp"

namespace published {

namespace loose = base::loose;
using base::Json;

namespace {

Control choose_control(const registers::ColumnType& type, const Json& schema) {
    if (type.is(registers::kBooleanType) || !type.choices.empty()) return Control::choice;
    if (type.is(registers::kIntegerType)) return Control::integer;
    if (type.is(registers::kDecimalType)) return Control::decimal;
    if (type.is(registers::kDateType)) return Control::date;
    if (type.is(registers::kInstantType)) return Control::time;
    return loose::text_or_empty(schema, "format") == "text" ? Control::lines : Control::line;
}

std::vector<Field::Choice> list_choices(const registers::Column& column, const Words& words) {
    if (column.type.is(registers::kBooleanType))
        return {{"true", std::string{words.yes}}, {"false", std::string{words.no}}};
    std::vector<Field::Choice> choices;
    for (const auto& choice : column.choices)
        if (!choice.is_retired && std::ranges::contains(column.type.choices, choice.value))
            choices.push_back(
                {choice.value, choice.labels.choose(std::string{words.code}, choice.value)});
    return choices;
}

}  // namespace

Questionnaire Questionnaire::make(const registers::Register& contract, const registers::Form& form,
                                  const FormWords& words) {
    const std::string language{words.common->code};
    Questionnaire result{form.labels.choose(language, form.name),
                         form.introductions.choose(language, form.introduction), form.office,
                         form.declaration};
    const auto zone_name = zones::is_known_name(contract.time_zone)
                               ? contract.time_zone
                               : "UTC" + contract.utc_offset.write();
    const auto zone = zones::find(zone_name);
    for (const auto& name : form.columns) {
        const auto end = contract.follow_path(form.collection, name);
        const auto& table = contract.table(end.collection);
        const auto& column = table.column(end.name);
        const auto plain = column.plain_schema();
        Field field{.name = name,
                    .label = column.labels.choose(language, registers::write_in_words(end.name)),
                    .control = choose_control(column.type, plain),
                    .is_required = column.is_required() && !column.has_default(),
                    .choices = list_choices(column, *words.common),
                    .type = column.type,
                    .zone_name = zone_name,
                    .zone = zone};
        if (name != end.name) field.group = table.name_record(language);
        if (const auto limits = contract::read_file_limits(column.schema)) {
            field.control = Control::file;
            field.type.is_private = limits->is_private;
            field.file_limits = *limits;
            field.file_limits.bytes_max = std::min(limits->bytes_max, inbox::kFileBytesMax);
        }
        // With a malformed schema, the field accepts no answer.
        if (auto parsed = contract::Schema::parse(plain)) field.schema = std::move(*parsed);
        result.fields.push_back(std::move(field));
    }
    return result;
}

bool Questionnaire::takes_files() const {
    return std::ranges::contains(fields, Control::file, &Field::control);
}

Json Questionnaire::describe() const {
    Json::Array items;
    for (const auto& field : fields) {
        Json::Array choices(field.choices.size());
        std::ranges::transform(field.choices, choices.begin(), &Field::Choice::label);
        items.push_back(Json::object({{"choices", std::move(choices)},
                                      {"file", field.control == Control::file},
                                      {"group", field.group},
                                      {"label", field.label},
                                      {"name", field.name},
                                      {"private", field.type.is_private},
                                      {"required", field.is_required}}));
    }
    return Json::object({{"declaration", declaration},
                         {"fields", std::move(items)},
                         {"introduction", introduction},
                         {"office", office},
                         {"title", title}});
}

}  // namespace published
