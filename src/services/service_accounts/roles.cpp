// SPDX-License-Identifier: Apache-2.0
#include "service_accounts/roles.hpp"

#include <set>

#include "ledger/organisations/staff_actions.hpp"
#include "registers/catalog.hpp"

namespace service_accounts {

std::vector<std::string> list_givable_roles(const ledger::Organisation& organisation,
                                            const ledger::State& state) {
    std::set<std::string> roles(organisation.roles.begin(), organisation.roles.end());
    for (const auto& [name, table] : registers::list_tables(state))
        if (table->has_private() && ledger::may_give(organisation, "reads_" + name, state))
            roles.insert("reads_" + name);
    return {roles.begin(), roles.end()};
}

}  // namespace service_accounts
