// SPDX-License-Identifier: Apache-2.0
#include "client/changes/compared_contract.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "base/percent.hpp"
#include "client/changes/node_records.hpp"
#include "ledger/contracts/registration.hpp"
#include "registers/differences/collection_history.hpp"
#include "registers/differences/offline_registry.hpp"
#include "registers/differences/schema_members.hpp"

namespace client {

namespace {

/// Also finds the formats of private values.
bool uses_formats(const base::Json* schema) {
    return std::ranges::any_of(registers::list_schema_members(schema), [](const auto& member) {
        return member.second.type.find(member.first + " format") != nullptr;
    });
}

std::vector<std::string> load_function_names(NodeRecords& records) {
    auto names = records.load("functions");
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

void compare_with_state(ComparedContract& contract, const contract::RecordView& state,
                        const std::vector<std::string>& functions,
                        const registers::FunctionSources& sources) {
    const auto& payload = contract.draft.payload;
    contract.difference = registers::compare_contract(contract.draft, state, functions, sources);
    contract.heading = registers::announce_contract(payload, state).text;
    const auto registered = ledger::find_contract(state, text_of(payload, "name"));
    contract.is_registered =
        registered && !registered->find("retired") &&
        (contract.difference.sentences.empty() ||
         lang::read_generation(*registered) < lang::read_generation(payload)) &&
        member_of(*registered, "source") == member_of(payload, "source");
}

}  // namespace

ComparedContract::ComparedContract(const Node& node, const Source& source)
    : draft{registers::make_contract_draft(source.contract, source.text)} {
    NodeRecords records{node};
    compare_with_state(*this, records, load_function_names(records),
                       request_function_sources(node));
}

ComparedContract::ComparedContract(const Source& earlier, const Source& source)
    : draft{registers::make_contract_draft(source.contract, source.text)} {
    registers::OfflineRegistry network;
    network.add(earlier.contract, earlier.text);
    compare_with_state(*this, network.records(), network.functions(), network.sources());
}

std::vector<std::string> find_single_function_hazards(const Node& node, const Source& source) {
    NodeRecords records{node};
    return registers::CollectionHistory{records, load_function_names(records),
                                        request_function_sources(node)}
        .find_single_hazards(source.text);
}

std::string find_version_2_feature(const lang::Contract& contract) {
    const auto& collections = contract.file.collections;
    if (std::ranges::any_of(collections, [](const auto& one) { return one.declared.has_value(); }))
        return "collections that declare their members";
    if (std::ranges::any_of(collections, &lang::Collection::is_owned)) return "organisations";
    if (!contract.file.views.empty()) return "views";
    const auto has_types = [](const base::JsonMember& one) {
        return uses_formats(one.value.find("schema"));
    };
    if (std::ranges::any_of(contract.actions,
                            [](const auto& one) { return uses_formats(&one.params); }) ||
        (contract.collections.members() &&
         std::ranges::any_of(*contract.collections.members(), has_types)))
        return "the type date, decimal, key, ref or text";
    if (std::ranges::any_of(contract.actions, [](const auto& one) { return one.image.ports > 1; }))
        return "organisations, dates, decimals, keys of several parts or `delete` for a member";
    return {};
}

}  // namespace client
