// SPDX-License-Identifier: Apache-2.0
#include "api/records/collection_description.hpp"

#include <algorithm>
#include <utility>

#include "api/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"

namespace api {

using base::Json;

namespace {

/// A list keeps its own type, and the members of its items follow its path.
void add_member_types(const Json& schema, const std::string& path, bool is_private,
                      std::map<std::string, MemberType>& types) {
    if (const auto plain = contract::plain_schema(schema))
        return add_member_types(*plain, path, true, types);
    auto type = read_member_type(schema);
    type.is_private = is_private;
    types.emplace(path, std::move(type));
    if (const Json* items = schema.find("items")) add_member_types(*items, path, is_private, types);
    for (const auto& [name, member] :
         loose::members_or_none(loose::member_or_null(schema, "properties")))
        add_member_types(member, std::string{path}.append(".").append(name), is_private, types);
}

void read_described_schema(const Json& schema, std::vector<std::string> order,
                           CollectionDescription& description) {
    auto& members = description.members;
    const Json* properties = schema.find("properties");
    if (properties == nullptr) {
        description.has_objects = false;
        members = {"value"};
        return add_member_types(schema, "value", false, description.types);
    }
    for (const auto& [name, member] : loose::members_or_none(*properties)) {
        add_member_types(member, name, false, description.types);
        members.push_back(name);
    }
    std::ranges::stable_sort(members, {},
                             [&](const auto& name) { return std::ranges::find(order, name); });
}

}  // namespace

MemberType read_member_type(const Json& schema) {
    using Format = contract::Format;
    const auto is = [&](const char* name) { return loose::text_or_empty(schema, "type") == name; };
    if (is("integer")) return {ValueKind::integer};
    if (is("boolean")) return {ValueKind::boolean};
    if (is("array")) return {ValueKind::list};
    if (is("object")) return {ValueKind::object};
    if (!is("string")) return {};
    const auto format = Format::of_schema(schema).value_or(Format{});
    if (format.kind == Format::Kind::date) return {ValueKind::date};
    if (format.kind == Format::Kind::decimal) return {ValueKind::decimal, format.decimals};
    return {.kind = ValueKind::text,
            .choices = loose::list_texts(loose::member_or_null(schema, "enum"))};
}

CollectionDescription CollectionDescription::parse(const Json& entry) {
    CollectionDescription description;
    if (const Json* schema = entry.find("schema"))
        read_described_schema(*schema, loose::list_texts(loose::member_or_null(entry, "members")),
                              description);
    description.is_declared = entry.find("singular") != nullptr && !description.members.empty();
    description.is_hidden = loose::member_or_null(entry, "hidden") == Json{true};
    description.has_private = entry.find("private") != nullptr;
    description.key = loose::list_texts(loose::member_or_null(entry, "key"));
    description.removed = loose::list_texts(loose::member_or_null(entry, "removed"));
    for (const auto& [name, former] : loose::members_or_none(loose::member_or_null(entry, "was")))
        description.former_names[name] = loose::list_texts(former);
    for (const auto& [name, value] :
         loose::members_or_none(loose::member_or_null(entry, "defaults")))
        description.defaults[name] = value;
    return description;
}

const MemberType& CollectionDescription::type_of(const std::string& path) const {
    static const MemberType kUnknown;
    const auto found = types.find(path);
    return found == types.end() ? kUnknown : found->second;
}

std::vector<std::string> CollectionDescription::stored_names(const std::string& member) const {
    auto names =
        former_names.contains(member) ? former_names.at(member) : std::vector<std::string>{};
    names.push_back(member);
    return names;
}

Json CollectionDescription::current_form(Json record) const {
    if (record.members() == nullptr) return record;
    for (const auto& [member, former] : former_names) {
        std::optional<Json> value;
        for (const auto& name : stored_names(member)) {
            if (const Json* stored = record.find(name); stored != nullptr && !value)
                value = *stored;
            record.erase(name);
        }
        if (value) record.set(member, std::move(*value));
    }
    for (const auto& name : removed) record.erase(name);
    for (const auto& [name, value] : defaults)
        if (record.find(name) == nullptr) record.set(name, value);
    return record;
}

Json find_collection_entry(const Json& contract, const std::string& collection) {
    const Json* entries = contract.find("collections");
    if (const Json* entry = entries != nullptr ? entries->find(collection) : nullptr) return *entry;
    // The counts behind `unique` and `ref` stay hidden if a later version needs none.
    const Json* name = contract.find("name");
    if (name != nullptr && name->string() != nullptr && collection == *name->string() + "_index")
        return Json::object({{"hidden", true}});
    return {};
}

CollectionDescription describe_collection(const ledger::State& state, const std::string& name) {
    const auto owner =
        contract::is_name(name) ? ledger::find_collection_owner(state, name) : std::nullopt;
    if (!owner) return {};
    const auto contract = ledger::find_contract(state, owner->contract).value_or(Json{});
    return CollectionDescription::parse(find_collection_entry(contract, name));
}

std::map<std::string, Json> list_collection_entries(const ledger::State& state) {
    std::map<std::string, Json> contracts;
    std::map<std::string, Json> entries;
    const auto first = ledger::collection_owner_key("");
    state.for_each_from(first, [&](auto collection, auto key, auto /*text*/) {
        if (collection != first.collection || !key.starts_with(first.key)) return false;
        const std::string name{key.substr(first.key.size())};
        const auto owner = ledger::find_collection_owner(state, name).value().contract;
        if (!contracts.contains(owner))
            contracts[owner] = ledger::find_contract(state, owner).value_or(Json{});
        if (auto entry = find_collection_entry(contracts[owner], name); !entry.is_null())
            entries[name] = std::move(entry);
        return true;
    });
    return entries;
}

std::vector<std::string_view> list_contract_texts(const ledger::State& state) {
    std::vector<std::string_view> texts;
    const auto first = ledger::contract_key("");
    state.for_each_from(first, [&](auto collection, auto key, auto /*text*/) {
        if (collection != first.collection || !key.starts_with(first.key)) return false;
        texts.push_back(state.get({first.collection, std::string{key}}).value());
        return true;
    });
    return texts;
}

std::optional<DecimalValue> parse_decimal_value(std::string_view text) {
    const auto number = std::string{text} + (text.contains('.') ? "" : ".0");
    const auto decimals = static_cast<int>(number.size() - number.find('.') - 1);
    const auto units = contract::parse_decimal(number, decimals);
    if (!units) return std::nullopt;
    const auto one = contract::power_of_ten(decimals);
    const auto rest = (*units % one + one) % one;
    auto fraction = std::to_string(one + rest).substr(1);
    fraction.erase(fraction.find_last_not_of('0') + 1);
    return DecimalValue{(*units - rest) / one, std::move(fraction)};
}

}  // namespace api
