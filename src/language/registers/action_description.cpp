// SPDX-License-Identifier: Apache-2.0
#include "registers/action_description.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>

namespace registers {

namespace {

std::size_t find_described_position(const std::vector<std::string>& paths,
                                    const std::string& path) {
    const auto found = std::ranges::find(paths, path);
    return found == paths.end() ? SIZE_MAX : static_cast<std::size_t>(found - paths.begin());
}

void add_field_labels(const Labels& labels, const std::vector<Choice>& choices,
                      FieldDescription& field) {
    std::ranges::copy(labels.by_language | std::views::values, std::back_inserter(field.labels));
    for (const auto& choice : choices)
        for (const auto& text : choice.labels.by_language | std::views::values)
            field.choice_labels.emplace_back(text, choice.value);
}

}  // namespace

ActionDescription::ActionDescription(SharedRegister contract, const std::string& action)
    : contract_{std::move(contract)}, action_{&contract_->action(action)} {
    if (const auto& named = contract_->table(action_->collection); !named.key.empty())
        table_ = &named;
}

std::vector<std::string> ActionDescription::singulars() const {
    if (verb() == Verb::written) return {};
    FieldDescription record{.labels = {table_->singular}};
    add_field_labels(table_->singular_labels, {}, record);
    return std::move(record.labels);
}

FieldDescription ActionDescription::describe_field(const std::string& path) const {
    FieldDescription field{.time_zone = contract_->time_zone};
    if (verb() == Verb::written) {
        field.position = find_described_position(action_->order, path);
        add_field_labels(action_->argument(path).labels, action_->argument(path).choices, field);
        return field;
    }
    field.is_generated = true;
    const auto prefix = takes_record() ? kRecordArgument + std::string{'.'} : "";
    if (!path.starts_with(prefix)) return field;
    const auto name = path.substr(prefix.size());
    const auto& column = table_->column(name);
    field.is_key = column.is_key;
    field.is_number = column.is_key && column.origin == Origin::numbered;
    // An update keeps a number of the office that it is not given.
    field.is_always_stored = column.presence == Presence::always_stored || column.number_pattern;
    field.needs_value = !column.may_be_emptied() || column.number_pattern;
    field.position = find_described_position(table_->order, name);
    field.hint = column.comment;
    field.default_value = column.default_value;
    field.former_names = table_->lineage.list_former_names(name);
    std::ranges::copy(table_->lineage.list_predecessors(name),
                      std::back_inserter(field.former_names));
    add_field_labels(column.labels, column.choices, field);
    return field;
}

}  // namespace registers
