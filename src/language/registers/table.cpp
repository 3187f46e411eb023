// SPDX-License-Identifier: Apache-2.0
#include "registers/table.hpp"

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"
#include "registers/schema.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

void read_described_schema(const Json& schema, const std::vector<std::string>& order,
                           Table& description) {
    description.has_objects = schema.find("properties") != nullptr;
    SchemaPart whole{schema};
    if (!description.has_objects) description.members = whole.steps = {"value"};
    walk_schema(std::move(whole), [&](const SchemaPart& part) {
        auto type = read_member_type(part.schema);
        type.is_private = part.is_private;
        // A list comes before its items, and keeps its own type.
        if (!part.steps.empty()) description.types.emplace(part.path(), std::move(type));
        return true;
    });
    for (const auto& member : list_member_schemas(schema))
        description.members.push_back(member.name);
    std::ranges::stable_sort(description.members, {},
                             [&](const auto& name) { return std::ranges::find(order, name); });
}

void read_predecessors(const Json& entry, Table& table) {
    const auto append = [&](const std::string& column, const char* part,
                            const std::string& member) {
        auto& names = table.predecessors[column];
        for (auto& name : loose::list_texts(loose::part_or_null(entry, {part, member})))
            names.push_back(std::move(name));
    };
    // Before generation 4 of the compiler, only `replaced` links two members.
    for (const auto& [member, successor] : loose::members_or_none(entry, "replaced")) {
        if (successor.string() == nullptr) continue;
        table.replaced[*successor.string()] = member;
        table.predecessors[*successor.string()].push_back(member);
        append(*successor.string(), "was", member);
    }
    for (const auto& member : loose::members_or_none(entry, "predecessors"))
        append(member.name, "predecessors", member.name);
    std::set<std::string> superseded;
    for (const auto& names : table.predecessors | std::views::values)
        superseded.insert(names.begin(), names.end());
    for (const auto& member : superseded) table.predecessors.erase(member);
}

}  // namespace

Table Table::parse(const Json& entry) {
    Table description;
    if (const Json* schema = entry.find("schema"))
        read_described_schema(*schema, loose::list_texts(entry, "members"), description);
    description.is_declared = entry.find("singular") != nullptr && !description.members.empty();
    description.is_hidden = loose::member_or_null(entry, "hidden") == Json{true};
    description.has_private = entry.find("private") != nullptr;
    description.is_for_owner = loose::text_or_empty(entry, "private") == "owner";
    description.is_owned = entry.find("owned") != nullptr;
    description.singular = loose::text_or_empty(entry, "singular");
    description.key = loose::list_texts(entry, "key");
    description.is_numbered = entry.find("number") != nullptr && description.key.size() == 1;
    description.number_pattern =
        loose::text_or_empty(loose::member_or_null(entry, "number"), "pattern");
    for (const auto& [name, formula] : loose::members_or_none(entry, "computed"))
        if (formula.string() != nullptr) description.computed[name] = *formula.string();
    description.readers = loose::list_texts(entry, "readers");
    description.removed = loose::list_texts(entry, "removed");
    for (const auto& [name, former] : loose::members_or_none(entry, "was"))
        description.former_names[name] = loose::list_texts(former);
    for (const auto& [name, value] : loose::members_or_none(entry, "defaults"))
        description.defaults[name] = value;
    read_predecessors(entry, description);
    return description;
}

Table Table::parse_listed(const Json& entry) {
    constexpr std::size_t kListedMax = 256;  // more than the compiler allows
    auto table = parse(entry);
    auto& members = table.members;
    if (!table.is_declared) return table;
    for (const Json& column : loose::items_or_none(loose::member_or_null(entry, "derived")) |
                                  std::views::take(kListedMax)) {
        const auto name = loose::text_or_empty(column, "name");
        auto type = read_member_type(loose::member_or_null(column, "schema"));
        type.is_private = column.find("private") != nullptr;
        if (name.empty() || !table.types.emplace(name, type).second) continue;
        const auto after = std::ranges::find(members, loose::text_or_empty(column, "after"));
        members.insert(after == members.end() ? members.begin() : after + 1, name);
        table.derived.push_back(name);
    }
    return table;
}

Table Table::find_listed(const ledger::State& state, const std::string& collection) {
    return parse_listed(find_collection_entry(find_owning_contract(state, collection), collection));
}

const MemberType& Table::type_of(const std::string& path) const {
    static const MemberType kUnknown;
    const auto found = types.find(path);
    return found == types.end() ? kUnknown : found->second;
}

bool Table::has_private_part(const std::string& member) const {
    return std::ranges::any_of(types, [&](const auto& part) {
        return part.second.is_private &&
               (part.first == member || part.first.starts_with(member + '.'));
    });
}

std::vector<std::string> Table::stored_names(const std::string& member) const {
    auto names =
        former_names.contains(member) ? former_names.at(member) : std::vector<std::string>{};
    names.push_back(member);
    return names;
}

std::string Table::current_name(const std::string& name) const {
    for (const auto& [member, former] : former_names)
        if (std::ranges::count(former, name) > 0) return member;
    return name;
}

Json Table::current_form(Json record) const {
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

Json find_owning_contract(const ledger::State& state, const std::string& collection) {
    if (!contract::is_name(collection)) return {};
    const auto owner = ledger::find_collection_owner(state, collection);
    return owner ? ledger::find_contract(state, owner->contract).value_or(Json{}) : Json{};
}

Json find_collection_entry(const Json& contract, const std::string& collection) {
    auto entry = loose::part_or_null(contract, {"collections", collection});
    const bool is_index = collection == loose::text_or_empty(contract, "name") + "_index";
    // The counts behind `unique` and `ref` stay hidden if a later version needs none.
    if (is_index && entry.is_null()) return Json::object({{"hidden", true}});
    if (!is_index && entry.find("hidden") != nullptr) entry.erase("hidden");
    return entry;
}

Table describe_collection(const ledger::State& state, const std::string& name) {
    return Table::parse(find_collection_entry(find_owning_contract(state, name), name));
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

Json::Array read_contract_records(const ledger::State& state) {
    Json::Array records;
    for (const auto text : list_contract_texts(state)) records.push_back(*base::parse_json(text));
    return records;
}

Json read_record(const contract::RecordView& state, const contract::RecordKey& key) {
    return base::parse_json(state.get(key).value_or("null")).value_or(Json{});
}

std::int64_t read_version(const Json& record) { return loose::number_or(record, "version", 0); }

}  // namespace registers
