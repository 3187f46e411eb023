// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/contract_rights.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "api/contracts/contracts.hpp"
#include "api/records/documents.hpp"
#include "api/status/change_warnings.hpp"
#include "base/loose_json.hpp"
#include "lang/compiler.hpp"
#include "lang/registers/faults.hpp"
#include "ledger/actions.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/access/role_guards.hpp"
#include "registers/catalog.hpp"
#include "registers/parser/earlier_sources.hpp"
#include "registers/parser/parser.hpp"
#include "registers/sentence.hpp"
#include "templates/adaptations.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using registers::make_sentence;

namespace {

constexpr std::size_t kNamedHoldersMax = 20;
constexpr std::size_t kNamedFaultsMax = 10;
constexpr registers::Wording kAnyOwnerPower{
    "role.any_owner", "The role {} lets a wallet change the records of all organisations."};
constexpr registers::Wording kReadingPower{
    "role.reads", "The role {} lets a wallet read private values, also those that exist already."};

/// A revoked wallet counts too, because it can be reinstated.
registers::Sentence name_holders(const std::string& role, const ledger::State& state) {
    std::vector<std::string> names;
    const auto quoted = base::quote_json(role);
    state.for_each_from({"wallets", ""}, [&](auto collection, auto id, auto text) {
        if (collection != "wallets") return false;
        if (!text.contains(quoted)) return true;
        const auto wallet = base::parse_json(text).value();
        if (!std::ranges::contains(loose::list_texts(wallet, "roles"), role)) return true;
        names.push_back(names.size() == kNamedHoldersMax
                            ? "and more"
                            : fmt::format("{} ({})", loose::text_or_empty(wallet, "name"), id));
        return names.size() <= kNamedHoldersMax;
    });
    if (names.empty()) return make_sentence({"role.no_holders", "No wallet has it."});
    return make_sentence({"role.holders", "These wallets have it already: {}."},
                         fmt::format("{}", fmt::join(names, ", ")));
}

std::string name_granting_organisations(const std::string& role, const ledger::State& state) {
    auto ids = ledger::organisation_ids(state);
    std::erase_if(ids, [&](const std::string& id) {
        return !std::ranges::binary_search(ledger::find_organisation(state, id).value().roles,
                                           role);
    });
    return fmt::format("{}", fmt::join(ids, ", "));
}

/// Each sentence of `faults` begins with a space.  Returns an empty text if there are none.
std::string name_faulty_version(const registers::Register& contract, const std::string& faults) {
    if (faults.empty()) return {};
    return fmt::format("Version {} of the contract {} has known faults.{}", contract.version,
                       contract.name, faults);
}

}  // namespace

Json::Array warn_of_role_holders(std::set<std::string> roles, const Json::Array& actions,
                                 const ledger::State& state) {
    std::set<std::string> guarded;
    std::set<std::string> readers;
    for (const Json& action : actions) {
        for (auto& role : registers::read_role_guard(action)) guarded.insert(std::move(role));
        if (loose::text_or_empty(action, "action") != "contract.register") continue;
        const auto payload = payload_of(loose::text_or_empty(action, "token")).value_or(Json{});
        const auto proposed = registers::parse_register(ledger::join_contract(payload, state));
        readers.merge(proposed->list_reading_roles());
        guarded.insert(proposed->powerful_roles.begin(), proposed->powerful_roles.end());
    }
    std::ranges::set_difference(guarded, readers, std::inserter(roles, roles.end()));
    std::vector<std::pair<std::string, registers::Wording>> powers;
    powers.reserve(roles.size() + readers.size());
    for (const auto& role : roles) powers.emplace_back(role, kAnyOwnerPower);
    for (const auto& role : readers) powers.emplace_back(role, kReadingPower);
    Json::Array warnings;
    for (const auto& [role, power] : powers) {
        auto message = make_sentence(power, role);
        append_sentence(message, name_holders(role, state));
        if (const auto ids = name_granting_organisations(role, state); !ids.empty())
            append_sentence(
                message,
                make_sentence({"role.managers", "The managers of {} can give it without approval."},
                              ids));
        if (!guarded.contains(role) && !ledger::is_powerful_role(role, state))
            append_sentence(
                message, make_sentence({"role.unguarded",
                                        "One admin alone can still give it after this change."}));
        warnings.push_back(make_warning("contract_roles", message));
    }
    return warnings;
}

std::string describe_rights_faults(const registers::Register& contract, const std::string& source,
                                   const lang::Lineage& lineage) {
    std::string text;
    auto faults = lang::find_rights_faults(source, contract.generation);
    if (faults.size() > kNamedFaultsMax)
        faults.erase(faults.begin() + kNamedFaultsMax, faults.end());
    for (const auto& fault : faults) {
        const auto& [position, message, hint, is_warning] = fault.diagnostic;
        text += fmt::format(" Line {}: {}{}{}.", position.line, message, hint.empty() ? "" : "; ",
                            hint);
    }
    if (contract.generation == 3) {
        for (const auto& action : contract.actions)
            if (const auto found = lineage.find(action.collection);
                action.verb == registers::Verb::erase && found != lineage.end() &&
                found->second.describe_predecessors() != Json::object())
                text += fmt::format(" {} misses the values under earlier names of a column.",
                                    action.name);
        if (templates::protect_prices(source))
            text += " The seller alone can erase the price of a sale.";
    }
    return name_faulty_version(contract, text);
}

std::string describe_registered_faults(const registers::Register& contract,
                                       const ledger::State& state) {
    const auto source = ledger::find_contract_source(state, contract.source_id);
    return describe_rights_faults(
        contract, source.value(),
        contract.generation == 3
            ? registers::find_lineage(ledger::find_contract(state, contract.name).value(), state)
            : lang::Lineage{});
}

std::string describe_inherited_faults(const registers::Register& contract,
                                      const ledger::State& state) {
    const auto source = ledger::find_contract_source(state, contract.source_id);
    std::string text;
    for (const auto& fault :
         templates::find_inherited_faults(contract.name, source.value(), contract.generation))
        text += ' ' + fault.notice;
    return name_faulty_version(contract, text);
}

std::vector<Notice> list_template_upgrades(const ledger::State& state) {
    std::vector<Notice> notices;
    for (const auto& contract : registers::list_registers(state))
        if (const auto* upgrade = templates::find_upgrade(contract->name, contract->functions);
            upgrade != nullptr && !contract->is_retired)
            notices.emplace_back(upgrade->notice, contract->name);
    return notices;
}

Json::Array describe_undecided_histories(const ledger::State& state) {
    const auto forgets = [](const registers::Table& table) {
        return !table.history &&
               std::ranges::any_of(table.columns, &registers::Column::has_private_part);
    };
    Json::Array described;
    for (const auto& contract : registers::list_registers(state)) {
        if (contract->is_retired || std::ranges::none_of(contract->tables, forgets)) continue;
        if (const auto names = registers::find_undecided_histories(*contract, state);
            !names.empty())
            described.push_back(
                Json::object({{"contract", contract->name},
                              {"tables", Json::Array(names.begin(), names.end())}}));
    }
    return described;
}

std::vector<Notice> list_rights_notices(const ledger::State& state) {
    std::vector<Notice> notices;
    for (const auto& contract : registers::list_registers(state)) {
        if (contract->is_retired) continue;
        if (const auto faults = describe_registered_faults(*contract, state); !faults.empty())
            notices.emplace_back(faults + " An admin corrects them with a higher version: see "
                                          "\"Correcting rights\" in OLDER_NETWORKS.md.",
                                 contract->name);
        if (const auto faults = describe_inherited_faults(*contract, state); !faults.empty())
            notices.emplace_back(faults + " An admin corrects them under \"Change the register\": "
                                          "see \"Built-in contracts\" in OLDER_NETWORKS.md.",
                                 contract->name);
    }
    const auto organisations = ledger::organisation_ids(state);
    if (const auto roles = registers::list_unguarded_roles(state);
        !roles.empty() && !organisations.empty())
        notices.emplace_back(fmt::format(
            "One admin alone can give the role {0}, which changes the records of all "
            "organisations. To demand approval for it, an admin runs `jotchain organisation grant "
            "{1} --give {0} --take {0}`.",
            fmt::join(roles, ","), organisations.front()));
    return notices;
}

}  // namespace api
