// SPDX-License-Identifier: Apache-2.0
#include "api/rights/partial_reader.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "private_data/snapshot.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kKeptRecordsMax = 64;

}  // namespace

PartialReader::PartialReader(const ReadRights& rights, const std::string& collection,
                             Queries& queries, const engine::View& view)
    : rights_{rights}, queries_{queries}, view_{view} {
    for (const auto& rule : rights.rules()) {
        tests_.push_back(
            queries.make_record_test({.collection = collection, .filters = rule.filters}));
        for (const auto& path : rule.paths)
            path_tests_[&path] = queries.make_record_test(
                {.collection = path.steps.back().collection, .filters = {path.filter}});
    }
}

const PartialReader::TestedRecord& PartialReader::find_tested(const ledger::RecordKey& key) {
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
                                   {.has_common = is_common,
                                    .has_own = !is_common,
                                    .is_earlier = !origins.has_now(value)});
}

PartialReader::TestedRecord PartialReader::test_record(const ledger::RecordKey& key) {
    auto record = open_record(rights_.columns(), key);
    RuleSet passed;
    for (std::size_t i = 0; i < tests_.size(); ++i) {
        const auto& rule = rights_.rules()[i];
        const auto passes = [&](const PathFilter& path) {
            return passes_path(rule, path, record.tested);
        };
        const bool needs_index =
            !rule.searches.empty() ||
            (rule.has_links() && !rights_.columns().description.rights.certified.empty());
        passed[i] =
            tests_[i](record.tested) &&
            (needs_index ? passes_links(rule, key) : std::ranges::all_of(rule.paths, passes));
    }
    return {std::move(record.origins), passed};
}

bool PartialReader::passes_links(const ReadRule& rule, const ledger::RecordKey& key) {
    if (!linked_keys_.contains(&rule))
        linked_keys_[&rule] = queries_.list_linked_keys(key.collection, rights_, rule);
    return linked_keys_.at(&rule).contains(key.key);
}

bool PartialReader::passes_path(const ReadRule& rule, const PathFilter& path, const Json& record) {
    auto key = base::loose::text_or_empty(record, path.reference);
    for (const auto& step : path.steps) {
        const auto& [origins, tested] = find_reached(step, key);
        if (origins.present().is_null() || !rights_.may_follow(rule, step, origins.facts())) break;
        if (&step == &path.steps.back()) return path_tests_.at(&path)(tested);
        key = base::loose::text_or_empty(tested, step.name());
    }
    return false;
}

/// The result is valid until the next call.
const PartialReader::OpenedRecord& PartialReader::find_reached(const ReachedColumn& column,
                                                               const std::string& key) {
    const ledger::RecordKey record{column.collection, key};
    if (const auto known = reached_.find(record); known != reached_.end()) return known->second;
    if (reached_.size() == kKeptRecordsMax) reached_.clear();
    return reached_.emplace(record, open_record(*column.table, record)).first->second;
}

PartialReader::OpenedRecord PartialReader::open_record(const TableRights& columns,
                                                       const ledger::RecordKey& key) const {
    OpenedRecord record{{columns, queries_.list_entries(key, queries_.height(), false)}};
    for (const auto column : columns.in_conditions) {
        const auto& member = columns.description.columns[column].name;
        const auto open = [&](const std::string& digest) {
            return std::optional{open_tested(key, digest, column, record.origins)};
        };
        if (const Json* value = record.origins.present().find(member))
            record.tested.set(member, contract::reveal(*value, open));
    }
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
    return text ? contract::parse_disclosed_value(*text).value() : Json{};
}

}  // namespace api
