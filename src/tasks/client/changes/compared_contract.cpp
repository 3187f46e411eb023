// SPDX-License-Identifier: Apache-2.0
#include "client/changes/compared_contract.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/changes/node_records.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/catalog.hpp"
#include "registers/differences/collection_history.hpp"
#include "registers/differences/office_difference.hpp"
#include "registers/differences/offline_registry.hpp"
#include "registers/differences/schema_members.hpp"
#include "registers/parser/earlier_sources.hpp"
#include "registers/parser/parser.hpp"

namespace client {

namespace {

/// Also finds the formats of private values.
bool uses_formats(const base::Json* schema) {
    return std::ranges::any_of(registers::list_schema_members(schema), [](const auto& member) {
        return member.second.type.find(member.first + " format") != nullptr;
    });
}

std::vector<std::string> keep_function_names(std::vector<std::string> names) {
    std::erase_if(names, [](const std::string& key) { return key.contains('@'); });
    return names;
}

registers::FunctionSources request_function_sources(const Node& node) {
    return [node](const std::string& name, std::int64_t version) {
        const auto function =
            node.find("/v1/functions/" + base::percent_encode(fmt::format("{}@{}", name, version)));
        return function && function->find("source") ? text_of(*function, "source") : "";
    };
}

/// The record of each version of a function names its source.
lang::Lineage request_lineage(const std::string& name, const NodeRecords& records,
                              const std::vector<std::string>& function_keys) {
    const auto registered = ledger::find_contract(records, name).value_or(base::Json{});
    if (!registers::needs_earlier_sources(registered)) return lang::read_lineage(registered);
    std::set<std::string> ids;
    std::vector<std::string> sources;
    for (const auto& key : function_keys) {
        const auto function = registers::read_record(records, {"functions", key});
        const auto& owner = base::loose::member_or_null(function, "contract");
        if (base::loose::text_or_empty(owner, "name") == name &&
            ids.insert(text_of(owner, "id")).second)
            sources.push_back(
                ledger::find_contract_source(records, text_of(owner, "id")).value_or(""));
    }
    return registers::derive_lineage(registered, sources);
}

registers::ContractDraft make_next_draft(const Source& source, const lang::Lineage& lineage) {
    const auto& file = source.contract.file;
    if (file.generation < 4 || lineage.empty())
        return registers::make_contract_draft(source.contract, source.text);
    const auto next = lang::compile(source.text, file.generation, file.operand_order, lineage);
    if (!next) throw NextVersionError{next.error(), source};
    return registers::make_contract_draft(*next, source.text);
}

/// A node without lists cannot tell.
std::int64_t count_unconverted(const Node& node, const std::string& collection,
                               const std::string& column) try {
    RecordReader reader{node, request_collection(node, collection)};
    reader.skip_private_values();
    std::int64_t count = 0;
    reader.read({}, [&](const ListedRecord& record) {
        if (record.cells.find_cause(column) == registers::Cause::not_converted) ++count;
    });
    return count;
} catch (const RefusedError&) {
    return 0;
}

/// A network without the template has none, and a node without lists cannot tell.
base::Json::Array request_office_records(const Node& node, const NodeRecords& records,
                                         const std::string& collection) try {
    base::Json::Array stored;
    if (!ledger::find_contract(records, collection)) return stored;
    RecordReader{node, request_collection(node, collection)}.read(
        {}, [&](ListedRecord record) { stored.push_back(std::move(record.stored)); });
    return stored;
} catch (const RefusedError&) {
    return {};
}

void compare_with_state(ComparedContract& contract, const contract::RecordView& state,
                        const std::vector<std::string>& functions,
                        const registers::FunctionSources& sources) {
    const auto& next = *contract.draft.parsed;
    contract.difference = registers::compare_contract(contract.draft, state, functions, sources);
    contract.heading = registers::announce_contract(contract.draft.payload, state).text;
    const auto registered = registers::find_register(state, next.name);
    contract.is_registered =
        !registered->name.empty() && !registered->is_retired &&
        (contract.difference.sentences.empty() || registered->generation < next.generation) &&
        registered->source_id == next.source_id;
}

}  // namespace

NextVersionError::NextVersionError(std::vector<lang::Diagnostic> found, const Source& source)
    : RefusedError{lang::format_diagnostic(found.front(), source.text, source.file)},
      diagnostics{std::move(found)} {}

ComparedContract::ComparedContract(const Node& node, const Source& source) {
    NodeRecords records{node};
    const auto keys = records.load("functions");
    draft = make_next_draft(source, request_lineage(source.contract.file.name, records, keys));
    compare_with_state(*this, records, keep_function_names(keys), request_function_sources(node));
    const auto read = [&](const std::string& collection) {
        return request_office_records(node, records, collection);
    };
    if (const auto registered = registers::find_register(records, source.contract.file.name);
        !registered->name.empty())
        std::ranges::move(registers::describe_office_losses(*registered, *draft.parsed, read),
                          std::back_inserter(difference.sentences));
}

ComparedContract::ComparedContract(const Source& earlier, const Source& source)
    : draft{make_next_draft(
          source, lang::read_lineage(lang::contract_payload(earlier.contract, earlier.text, {})))} {
    registers::OfflineRegistry network;
    network.add(earlier.contract, earlier.text);
    compare_with_state(*this, network.records(), network.functions(), network.sources());
}

std::vector<std::string> describe_unconverted(const Node& node, const ComparedContract& contract) {
    std::vector<std::string> warnings;
    for (const auto& next : contract.draft.parsed->tables) {
        if (next.lineage.removed.empty()) continue;
        const auto present = request_table(node, next.name);
        for (const auto& [column, old] : present->lineage.replaced) {
            const bool is_removed = next.lineage.is_removed(old);
            if (const auto count = is_removed ? count_unconverted(node, next.name, column) : 0;
                count > 0)
                warnings.push_back(fmt::format(
                    "Records of {} that are not converted to {}: {}. This version removes {}, so "
                    "their cells become empty.",
                    next.name, column, count, old));
        }
    }
    return warnings;
}

std::vector<std::string> find_single_function_hazards(const Node& node, const Source& source) {
    NodeRecords records{node};
    return registers::CollectionHistory{records, keep_function_names(records.load("functions")),
                                        request_function_sources(node)}
        .find_single_hazards(source.text);
}

std::string find_version_2_feature(const lang::Contract& contract) {
    const auto& collections = contract.file.collections;
    if (std::ranges::any_of(collections, [](const auto& one) { return one.declared.has_value(); }))
        return "collections that declare their members";
    if (std::ranges::any_of(collections, &lang::Collection::is_owned)) return "organisations";
    if (!contract.file.views.empty()) return "views";
    const auto parsed = registers::parse_register(contract);
    if (std::ranges::any_of(contract.actions,
                            [](const auto& one) { return uses_formats(&one.params); }) ||
        std::ranges::any_of(parsed->tables,
                            [](const auto& one) { return uses_formats(&one.schema); }))
        return "the type date, decimal, key, ref or text";
    if (std::ranges::any_of(contract.actions, [](const auto& one) { return one.image.ports > 1; }))
        return "organisations, dates, decimals, keys of several parts or `delete` for a member";
    return {};
}

}  // namespace client
