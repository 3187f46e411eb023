// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/collection_history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/loose_json.hpp"
#include "lang/compiler.hpp"
#include "lang/description.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/catalog.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

void add_assigned_collections(const std::vector<lang::Statement>& body,
                              std::set<std::string>& names) {
    for (const auto& statement : body) {
        add_assigned_collections(statement.body, names);
        add_assigned_collections(statement.else_body, names);
        if (statement.kind == lang::Statement::Kind::assign && statement.parts.front().collection)
            names.insert(statement.parts.front().parts.front().text);
    }
}

/// A source that only reads a collection, or changes some members, may declare fewer than the
/// records have.  `only_written` leaves such collections out.
Register describe_source_tables(const std::string& source, bool only_written) {
    // The first generation refuses the fewest of the sources that networks have.
    auto contract = lang::compile(source, 1);
    if (!contract) return {};
    std::vector<lang::Diagnostic> ignored;
    const lang::TypeTable types{contract->file, ignored};
    if (contract->file.name.empty())
        contract->collections = lang::describe_collections(contract->file, source, types, ignored);
    std::set<std::string> written;
    for (const auto& function : contract->file.functions)
        add_assigned_collections(function.body, written);
    auto parsed = *parse_register(*contract);
    std::erase_if(parsed.tables,
                  [&](const Table& one) { return only_written && !written.contains(one.name); });
    return parsed;
}

}  // namespace

std::vector<std::string> CollectionHistory::find_hazards(const std::string& contract,
                                                         const LaterCollection& later) {
    const auto owner = loose::text_or_empty(
        read_record(state_, ledger::collection_owner_key(later.table.name)), "contract");
    if (owner.empty()) return compare_with_functions(later);
    const auto earlier = find_register(state_, owner);
    if (owner != contract && !earlier->is_retired) return {};  // the network refuses this
    const auto origin = fmt::format("version {}{}", earlier->version,
                                    owner == contract ? "" : " of the contract " + owner);
    const auto* table = earlier->find_table(later.table.name);
    const bool is_index = later.table.is_hidden;
    const bool was_index = table != nullptr && table->is_hidden;
    // Its keys contain the names of members, which are never used again.
    if (is_index && owner == contract && (table == nullptr || was_index)) return {};
    if (table == nullptr)
        return {
            fmt::format("The collection {} was dropped in {} or earlier. Its records remain, and "
                        "their type is no longer known. Give the collection a new name.",
                        later.table.name, origin)};
    if (is_index || was_index)
        return {fmt::format(
            "The collection {} has other records in {}, and the index behind `unique` and "
            "`ref` needs a collection of its own. Choose another name.",
            later.table.name, origin)};
    return find_record_hazards({*table, origin, owner != contract}, later);
}

std::vector<std::string> CollectionHistory::find_single_hazards(const std::string& source) {
    std::vector<std::string> hazards;
    const auto described = describe_source_tables(source, false);
    for (const auto& table : described.tables)
        for (auto& hazard : compare_with_functions({table, Expectation::shape}))
            hazards.push_back(std::move(hazard));
    return hazards;
}

// Nothing has checked that the versions of single functions agree.  If the earlier ones counted
// too, no source might fit all of them.  For the same reason, retired functions count only if no
// other one writes the collection.
std::vector<std::string> CollectionHistory::compare_with_functions(const LaterCollection& later) {
    std::vector<std::string> hazards;
    std::vector<Json> compared;
    for (const bool is_retired : {false, true}) {
        for (const auto& name : functions_) {
            const auto current = read_record(state_, {"functions", name});
            if (current.find("contract") || is_retired != (current.find("retired") != nullptr))
                continue;
            const auto version = read_version(current);
            const auto function =
                read_record(state_, {"functions", fmt::format("{}@{}", name, version)});
            if (!std::ranges::contains(loose::list_texts(function, "collections"),
                                       later.table.name))
                continue;
            const auto* table = find_written_tables(name, version).find_table(later.table.name);
            if (table == nullptr || std::ranges::contains(compared, table->spelling)) continue;
            compared.push_back(table->spelling);
            const auto origin = fmt::format("version {} of the function {}", version, name);
            for (auto& hazard : find_record_hazards({*table, origin}, later))
                hazards.push_back(std::move(hazard));
        }
        if (!compared.empty()) break;
    }
    return hazards;
}

const Register& CollectionHistory::find_written_tables(const std::string& name,
                                                       std::int64_t version) {
    const auto [found, is_new] = written_.try_emplace(sources_ ? sources_(name, version) : "");
    if (is_new) found->second = describe_source_tables(found->first, true);
    return found->second;
}

}  // namespace registers
