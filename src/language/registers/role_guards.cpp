// SPDX-License-Identifier: Apache-2.0
#include "registers/role_guards.hpp"

#include <fmt/format.h>

#include "base/loose_json.hpp"
#include "ledger/actions.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/table.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

bool is_for_any_owner(const Json& contract, const std::string& action) {
    const auto& actions =
        loose::member_or_null(loose::member_or_null(contract, "description"), "actions");
    return loose::member_or_null(actions, action).find("any_owner") != nullptr;
}

std::vector<std::string> keep_unguarded(const std::set<std::string>& roles,
                                        const contract::RecordView& state) {
    std::vector<std::string> unguarded;
    for (const auto& role : roles)
        if (!ledger::is_powerful_role(role, state)) unguarded.push_back(role);
    return unguarded;
}

}  // namespace

std::set<std::string> list_roles_for_any_owner(const ContractDraft& draft) {
    std::set<std::string> roles;
    for (const Json& function : draft.functions)
        if (is_for_any_owner(draft.payload, loose::text_or_empty(function, "name")))
            for (auto& role : loose::list_texts(function, "roles")) roles.insert(std::move(role));
    return roles;
}

std::vector<std::string> list_unguarded_roles(const ledger::State& state) {
    std::set<std::string> roles;
    for (const Json& contract : read_contract_records(state))
        for (const auto& name : loose::list_texts(contract, "functions")) {
            if (contract.find("retired") || !is_for_any_owner(contract, name)) continue;
            const auto function = read_record(
                state, {"functions", fmt::format("{}@{}", name, read_version(contract))});
            for (auto& role : loose::list_texts(function, "roles")) roles.insert(std::move(role));
        }
    return keep_unguarded(roles, state);
}

Json make_role_guard(const std::string& organisation, const std::vector<std::string>& roles) {
    return Json::object({{"action", "organisation.grant"},
                         {"give", ledger::strings_to_json(roles)},
                         {"organisation", organisation},
                         {"take", ledger::strings_to_json(roles)}});
}

std::vector<std::string> read_role_guard(const Json& action) {
    auto roles = loose::list_texts(action, "give");
    if (loose::text_or_empty(action, "action") != "organisation.grant" ||
        roles != loose::list_texts(action, "take"))
        return {};
    return roles;
}

Json::Array make_role_guards(const ContractDraft& draft, const contract::RecordView& state) {
    const auto roles = keep_unguarded(list_roles_for_any_owner(draft), state);
    if (roles.empty() || draft.payload.find("powerful_roles") != nullptr) return {};
    const auto organisations = ledger::organisation_ids(state);
    if (organisations.empty()) return {};
    return Json::Array(1, make_role_guard(organisations.front(), roles));
}

}  // namespace registers
