// SPDX-License-Identifier: Apache-2.0
#include "service_accounts/roles.hpp"

#include <algorithm>
#include <set>

#include "base/loose_json.hpp"
#include "ledger/organisations/staff_actions.hpp"
#include "registers/access/readers.hpp"
#include "registers/catalog.hpp"

namespace service_accounts {

namespace loose = base::loose;

namespace {

std::set<std::string> list_reading_roles(const ledger::Organisation& organisation,
                                         const ledger::State& state) {
    std::set<std::string> roles;
    for (const auto& [name, table] : registers::list_tables(state))
        if (table->has_private() && ledger::may_give(organisation, "reads_" + name, state))
            roles.insert("reads_" + name);
    return roles;
}

std::vector<std::string> list_generated_actions(const ledger::State& state, registers::Verb verb) {
    std::vector<std::string> names;
    for (const auto& one : registers::list_registers(state))
        for (const auto& action : one->actions)
            if (!one->is_retired && action.verb == verb && contract::is_name(action.name))
                names.push_back(action.name);
    return names;
}

}  // namespace

std::vector<std::string> list_givable_roles(const ledger::Organisation& organisation,
                                            const ledger::State& state) {
    auto roles = list_reading_roles(organisation, state);
    roles.insert(organisation.roles.begin(), organisation.roles.end());
    return {roles.begin(), roles.end()};
}

std::vector<std::string> list_default_roles(const ledger::Organisation& organisation,
                                            const ledger::State& state) {
    auto roles = list_reading_roles(organisation, state);
    for (const auto& [name, table] : registers::list_tables(state))
        if (registers::has_ballots(*table)) roles.erase("reads_" + name);
    for (const auto verb : {registers::Verb::create, registers::Verb::update})
        for (const auto& name : list_generated_actions(state, verb)) {
            const auto version =
                registers::read_version(registers::read_record(state, {"functions", name}));
            const auto function =
                registers::read_record(state, {"functions", name + '@' + std::to_string(version)});
            // One of the roles of an action is enough.
            const auto choices = loose::list_texts(function, "roles");
            if (std::ranges::find_first_of(choices, roles) != choices.end()) continue;
            const auto granted = std::ranges::find_first_of(choices, organisation.roles);
            if (granted != choices.end()) roles.insert(*granted);
        }
    return {roles.begin(), roles.end()};
}

}  // namespace service_accounts
