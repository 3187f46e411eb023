// SPDX-License-Identifier: Apache-2.0
#include "registers/action_description.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "registers/labels.hpp"
#include "registers/schema.hpp"
#include "registers/time_zone.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

std::size_t find_described_position(const Json& list, const std::string& name) {
    const auto texts = loose::list_texts(list);
    const auto found = std::ranges::find(texts, name);
    return found == texts.end() ? SIZE_MAX : static_cast<std::size_t>(found - texts.begin());
}

/// Until a conversion ends, its check also accepts a record that is not converted.
bool is_required_by_check(const Json& entry, const Table& table, const std::string& member) {
    const auto required = "exists(" + member + ')';
    const auto old = table.find_replaced(member);
    return std::ranges::any_of(loose::list_texts(entry, "checks"), [&](const std::string& check) {
        return check == required ||
               (!old.empty() && (check == required + " || exists(" + old + ')' ||
                                 check == required + " || revision > 1"));
    });
}

}  // namespace

ActionDescription::ActionDescription(Json contract, std::string action)
    : contract_{std::make_shared<const Json>(std::move(contract))}, action_{std::move(action)} {
    const Json& described = loose::part_or_null(*contract_, {"description", "actions", action_});
    collection_ = loose::text_or_empty(described, "collection");
    if (key().empty())
        collection_.clear();
    else
        verb_ = loose::text_or_empty(described, "verb");
    table_ = std::make_shared<const Table>(Table::parse(collection_entry()));
}

const Json& ActionDescription::entry(const std::string& collection) const {
    return loose::part_or_null(*contract_, {"collections", collection});
}

std::vector<std::string> ActionDescription::key() const {
    return loose::list_texts(loose::part_or_null(entry(collection_), {"key"}));
}

std::vector<std::string> ActionDescription::singulars() const {
    if (collection_.empty()) return {};
    FieldDescription record;
    record.labels.push_back(loose::text_or_empty(entry(collection_), "singular"));
    add_labels("singular:" + collection_, record);
    return std::move(record.labels);
}

bool ActionDescription::needs_own_key() const {
    return loose::part_or_null(*contract_, {"description", "actions", action_, "own_key"}) ==
           Json{true};
}

void ActionDescription::add_labels(const std::string& subject, FieldDescription& field) const {
    const auto prefix = subject + '=';
    for (auto& label : list_labels(*contract_, subject)) {
        if (label.subject.starts_with(prefix))
            field.choice_labels.emplace_back(label.text, label.subject.substr(prefix.size()));
        if (label.subject == subject) field.labels.push_back(std::move(label.text));
    }
}

FieldDescription ActionDescription::describe_field(const std::string& path) const {
    FieldDescription field{.time_zone = read_time_zone(*contract_)};
    if (verb_.empty()) {
        field.position = find_described_position(
            loose::part_or_null(*contract_, {"description", "actions", action_, "order"}), path);
        add_labels(action_ + '.' + path, field);
        return field;
    }
    field.is_generated = true;
    const auto prefix = takes_record() ? kRecordArgument + std::string{'.'} : "";
    if (!path.starts_with(prefix)) return field;
    const auto member = path.substr(prefix.size());
    const Json& described = entry(collection_);
    field.is_key = std::ranges::count(key(), member) > 0;
    field.is_number = field.is_key && described.find("number") != nullptr;
    field.is_always_stored = requires_member(loose::member_or_null(described, "schema"), member);
    field.needs_value = field.is_always_stored || is_required_by_check(described, *table_, member);
    field.position = find_described_position(
        loose::part_or_null(described, {described.find("order") != nullptr ? "order" : "members"}),
        member);
    field.hint = loose::text_or_empty(loose::member_or_null(described, "hints"), member);
    field.default_value = loose::part_or_null(described, {"create_defaults", member});
    if (field.default_value.is_null())
        field.default_value = loose::part_or_null(described, {"defaults", member});
    field.former_names = loose::list_texts(loose::part_or_null(described, {"was", member}));
    for (auto& name : table_->list_predecessors(member))
        field.former_names.push_back(std::move(name));
    add_labels(collection_ + '.' + member, field);
    return field;
}

std::string ActionDescription::find_action(const std::string& collection,
                                           const std::string& verb) const {
    for (const auto& [name, action] :
         loose::members_or_none(loose::part_or_null(*contract_, {"description", "actions"})))
        if (loose::part_or_null(action, {"collection"}) == Json{collection} &&
            loose::part_or_null(action, {"verb"}) == Json{verb})
            return name;
    return {};
}

}  // namespace registers
