// SPDX-License-Identifier: Apache-2.0
#include "api/status/steps/organisation_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "api/status/advice.hpp"
#include "api/status/sites.hpp"
#include "api/status/steps/next_step.hpp"
#include "base/loose_json.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/private_values/digests.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace {

/// Returns the roles for private columns that a manager can give, and that no running node of the
/// organisation has.  So it can have a further node that reads less.
std::vector<std::string> list_missing_roles(const engine::View& view, const ledger::Wallet& own,
                                            const ledger::Organisation& organisation) {
    const auto& state = view.tip->state;
    std::vector<std::string> roles;
    for (const auto& [name, table] : registers::list_tables(state))
        if (const auto role = "reads_" + name;
            table->has_private() && !ledger::may_read_own(own, name) &&
            (table->is_for_owner() || std::ranges::binary_search(organisation.roles, role)))
            roles.push_back(role);
    for (const auto& id : view.sites->sites() | std::views::keys)
        if (!roles.empty() && find_running_site(view, id) != nullptr)
            if (const auto node = ledger::find_wallet(state, id);
                node && node->organisation() == organisation.id)
                for (const auto& role : node->staff.value().roles) std::erase(roles, role);
    return roles;
}

base::Json make_reading_step(const ledger::State& state, const ledger::Wallet& node,
                             const std::vector<std::string>& roles) {
    auto opened = list_opened(state, roles);
    auto step = make_step("read",
                          fmt::format("This node cannot read {}, so its users cannot either. A "
                                      "manager of {} runs {}.",
                                      write_opened_tables(opened), node.organisation(),
                                      write_role_commands({node}, roles)),
                          {node}, roles);
    step.set("opens", std::move(opened));
    return step;
}

}  // namespace

base::Json::Array list_organisation_steps(const engine::View& view, const NodeInfo& info,
                                          const base::Json& next) {
    const auto& state = view.tip->state;
    const auto own = find_own_wallet(view, info);
    if (!own || !own->staff || own->revoked) return {};
    const auto organisation = ledger::find_organisation(state, own->organisation()).value();
    auto roles = list_missing_roles(view, *own, organisation);
    if (base::loose::list_texts(next, "wallets") == std::vector{base::text(own->id)})
        for (const auto& role : base::loose::list_texts(next, "roles")) std::erase(roles, role);
    base::Json::Array steps;
    if (!roles.empty()) steps.push_back(make_reading_step(state, *own, roles));
    // In a lone office, the manager is the admin, and the step `admins` is about that wallet.
    if (organisation.managers.size() == 1 && ledger::organisation_ids(state).size() > 1)
        steps.push_back(
            make_step("manager",
                      fmt::format("Give {} a second manager, so that one lost wallet does no harm. "
                                  "Its manager runs `jotchain roles NAME --manager`.",
                                  organisation.id)));
    for (auto& step : steps) step.set("organisation", organisation.id);
    return steps;
}

}  // namespace api
