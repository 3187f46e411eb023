// SPDX-License-Identifier: Apache-2.0
#include "registers/access/role_guards.hpp"

#include "base/loose_json.hpp"
#include "ledger/actions.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/catalog.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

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
        if (draft.parsed->action(loose::text_or_empty(function, "name")).is_for_any_owner)
            for (auto& role : loose::list_texts(function, "roles")) roles.insert(std::move(role));
    return roles;
}

std::vector<std::string> list_unguarded_roles(const ledger::State& state) {
    std::set<std::string> roles;
    for (const auto& contract : list_registers(state))
        for (const auto& name : contract->functions) {
            if (contract->is_retired || !contract->action(name).is_for_any_owner) continue;
            const auto function = read_last_function(state, name);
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
    if (roles.empty() || !draft.parsed->powerful_roles.empty()) return {};
    const auto organisations = ledger::organisation_ids(state);
    if (organisations.empty()) return {};
    return Json::Array(1, make_role_guard(organisations.front(), roles));
}

}  // namespace registers
