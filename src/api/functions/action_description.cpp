// SPDX-License-Identifier: Apache-2.0
#include "api/functions/action_description.hpp"

#include <algorithm>

#include "api/request.hpp"

namespace api {

using base::Json;

namespace {

/// Returns null if a step does not exist.
const Json& described_part(const Json& value, std::initializer_list<std::string_view> steps) {
    static const Json kNull;
    const Json* part = &value;
    for (const auto step : steps) part = part != nullptr ? part->find(step) : nullptr;
    return part != nullptr ? *part : kNull;
}

const Json::Object& described_members(const Json& value) {
    static const Json::Object kNone;
    return value.members() != nullptr ? *value.members() : kNone;
}

std::string described_text(const Json& value) {
    return value.string() != nullptr ? *value.string() : "";
}

std::vector<std::string> described_texts(const Json& value) {
    std::vector<std::string> texts;
    if (const auto* items = value.array())
        for (const Json& item : *items)
            if (const auto* text = item.string()) texts.push_back(*text);
    return texts;
}

std::size_t find_described_position(const Json& list, const std::string& name) {
    const auto texts = described_texts(list);
    const auto found = std::ranges::find(texts, name);
    return found == texts.end() ? SIZE_MAX : static_cast<std::size_t>(found - texts.begin());
}

}  // namespace

ActionDescription::ActionDescription(Json contract, std::string action)
    : contract_{std::make_shared<const Json>(std::move(contract))}, action_{std::move(action)} {
    const Json& described = described_part(*contract_, {"description", "actions", action_});
    collection_ = described_text(described_part(described, {"collection"}));
    if (key().empty())
        collection_.clear();
    else
        verb_ = described_text(described_part(described, {"verb"}));
}

const Json& ActionDescription::entry(const std::string& collection) const {
    return described_part(*contract_, {"collections", collection});
}

std::vector<std::string> ActionDescription::key() const {
    return described_texts(described_part(entry(collection_), {"key"}));
}

std::vector<std::string> ActionDescription::singulars() const {
    if (collection_.empty()) return {};
    FieldDescription record;
    record.labels.push_back(described_text(described_part(entry(collection_), {"singular"})));
    add_labels("singular:" + collection_, record);
    return std::move(record.labels);
}

void ActionDescription::add_labels(const std::string& subject, FieldDescription& field) const {
    const auto prefix = subject + '=';
    for (const auto& language :
         described_members(described_part(*contract_, {"description", "labels"})))
        for (const auto& [name, label] : described_members(language.value)) {
            if (label.string() == nullptr) continue;
            if (name == subject) field.labels.push_back(*label.string());
            if (name.starts_with(prefix))
                field.choice_labels.emplace_back(
                    *label.string(), percent_decode(name.substr(prefix.size())).value_or(""));
        }
}

FieldDescription ActionDescription::describe_field(const std::string& path) const {
    FieldDescription field;
    if (verb_.empty()) {
        field.position = find_described_position(
            described_part(*contract_, {"description", "actions", action_, "order"}), path);
        add_labels(action_ + '.' + path, field);
        return field;
    }
    field.is_generated = true;
    const auto prefix = takes_record() ? kRecordArgument + std::string{'.'} : "";
    if (!path.starts_with(prefix)) return field;
    const auto member = path.substr(prefix.size());
    const Json& described = entry(collection_);
    const auto has = [&member](const Json& list) {
        return find_described_position(list, member) != SIZE_MAX;
    };
    field.is_key = has(described_part(described, {"key"}));
    field.is_always_stored = has(described_part(described, {"schema", "required"}));
    field.position = find_described_position(
        described_part(described, {described.find("order") != nullptr ? "order" : "members"}),
        member);
    field.hint = described_text(described_part(described, {"hints", member}));
    field.default_value = described_part(described, {"defaults", member});
    field.former_names = described_texts(described_part(described, {"was", member}));
    add_labels(collection_ + '.' + member, field);
    return field;
}

std::string ActionDescription::find_action(const std::string& collection,
                                           const std::string& verb) const {
    for (const auto& [name, action] :
         described_members(described_part(*contract_, {"description", "actions"})))
        if (described_part(action, {"collection"}) == Json{collection} &&
            described_part(action, {"verb"}) == Json{verb})
            return name;
    return {};
}

}  // namespace api
