// SPDX-License-Identifier: Apache-2.0
#include "api/rights/partial_reader.hpp"

#include <cstddef>
#include <optional>

#include "contract/disclosure.hpp"
#include "private_data/snapshot.hpp"

namespace api {

using base::Json;

PartialReader::PartialReader(const ReadRights& rights, const std::string& collection,
                             Queries& queries, const engine::View& view)
    : rights_{rights}, queries_{queries}, view_{view} {
    for (const auto& rule : rights.rules())
        tests_.push_back(
            queries.make_record_test({.collection = collection, .filters = rule.filters}));
}

const PartialReader::TestedRecord& PartialReader::find_tested(const ledger::RecordKey& key) {
    constexpr std::size_t kKeptRecordsMax = 64;
    if (!records_.contains(key.key)) {
        if (records_.size() == kKeptRecordsMax) records_.clear();
        records_.emplace(key.key, test_record(key));
    }
    return records_.at(key.key);
}

bool PartialReader::publishes(const ledger::RecordKey& key) {
    if (rights_.rules().empty()) return false;
    const auto& [origins, passed] = find_tested(key);
    return rights_.publishes(origins, passed);
}

bool PartialReader::may_show(const ledger::RecordKey& key, const ledger::PrivateValue& value) {
    if (!rights_.node_may_read(value)) return false;
    const auto& [origins, passed] = find_tested(key);
    const auto column = origins.find_column(value);
    const bool is_common = value.organisations.empty();
    return column && rights_.opens(origins.facts(), passed, *column,
                                   {.has_common = is_common, .has_own = !is_common});
}

PartialReader::TestedRecord PartialReader::test_record(const ledger::RecordKey& key) const {
    const auto& columns = rights_.columns();
    TestedRecord record{{columns, queries_.list_entries(key, queries_.height(), false)}};
    auto tested = Json::object();
    for (const auto column : columns.in_conditions) {
        const auto& member = columns.description.members[column];
        const auto open = [&](const std::string& digest) {
            return std::optional{open_tested(key, digest, column, record.origins)};
        };
        if (const Json* value = record.origins.present().find(member))
            tested.set(member, contract::reveal(*value, open));
    }
    for (std::size_t i = 0; i < tests_.size(); ++i) record.passed[i] = tests_[i](tested);
    return record;
}

Json PartialReader::open_tested(const ledger::RecordKey& key, const std::string& digest,
                                std::size_t column, RecordOrigins& origins) const {
    const auto& digests = queries_.block().digests;
    const auto id = digests.find_id(key, digest, queries_.height());
    const auto value = id ? digests.find(*id) : std::nullopt;
    std::optional<std::string> text;
    if (value && rights_.node_may_read(*value))
        text = view_.private_values->values.read_disclosure(id.value());
    origins.note_value(column, text ? &value.value() : nullptr);
    return text ? contract::parse_disclosure(*text)->value : Json{};
}

}  // namespace api
