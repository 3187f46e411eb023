// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/buttons/listed_inputs.hpp"

#include <utility>

#include "client/lists/collections.hpp"
#include "contract/formats.hpp"

namespace design {

ListedInputs::ListedInputs(client::Node node, std::set<std::string> with_private)
    : node_{std::move(node)}, with_private_{std::move(with_private)} {}

ListedInputs::Table& ListedInputs::open(const std::string& name) {
    if (const auto known = tables_.find(name); known != tables_.end()) return known->second;
    const auto described = client::request_table(node_, name);
    auto& table =
        tables_.emplace(name, Table{{node_, described}, {node_, described}}).first->second;
    table.only_public.skip_private_values();
    return table;
}

void ListedInputs::load(const std::string& name, const std::vector<std::string>& keys) {
    auto& table = open(name);
    client::RecordSelection missing;
    for (const auto& key : keys)
        if (table.records.try_emplace(key).second && contract::is_record_key(key))
            missing.keys.push_back(key);
    const auto keep = [&table](const client::ListedRecord& record) {
        table.records[record.key] = record;
    };
    if (!missing.keys.empty() && with_private_.contains(name)) table.all.read(missing, keep);
    // The private list lacks the records that the caller's rights do not open.
    std::erase_if(missing.keys, [&](const auto& key) { return table.records.at(key).has_value(); });
    if (!missing.keys.empty()) table.only_public.read(missing, keep);
}

const client::ListedRecord* ListedInputs::find(const std::string& table, const std::string& key) {
    load(table, {key});
    const auto& record = open(table).records.at(key);
    return record ? &*record : nullptr;
}

registers::Cell ListedInputs::read(const registers::DerivedInput& input, const std::string& key) {
    const auto* record = find(input.collection, key);
    return record != nullptr ? record->cells.column(input.member).cell : registers::Cell{};
}

std::expected<std::vector<std::string>, registers::Cause> ListedInputs::list_referring(
    const registers::DerivedInput& reference, const std::string& key) {
    auto& reader = open(reference.collection).only_public;
    if (reader.collection()->lineage.replaced.contains(reference.member))
        return std::unexpected{registers::Cause::not_converted};
    std::vector<std::string> keys;
    reader.read({.where = {{reference.member, key}}},
                [&keys](const client::ListedRecord& record) { keys.push_back(record.key); });
    load(reference.collection, keys);
    return keys;
}

}  // namespace design
