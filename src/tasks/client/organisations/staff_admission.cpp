// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/staff_admission.hpp"

#include <algorithm>
#include <iterator>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/join_tokens.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace client {

using base::Json;

namespace {

/// A registered wallet loses its roles when it becomes staff.  Returns those that it can get back.
std::vector<std::string> find_kept_roles(const Json& wallet, const Json& organisation) {
    std::vector<std::string> kept;
    std::ranges::set_intersection(texts_of(wallet, "roles"), texts_of(organisation, "roles"),
                                  std::back_inserter(kept));
    return kept;
}

}  // namespace

Json::Array plan_staff_admission(const Node& node, const JoinToken& request,
                                 const Json& organisation,
                                 const std::optional<std::vector<std::string>>& chosen_roles,
                                 bool is_manager) {
    const auto key = base::text(request.applicant.key);
    const auto registered = node.find("/v1/wallets/" + key);
    const auto roles = registered && !chosen_roles
                           ? find_kept_roles(*registered, organisation)
                           : chosen_roles.value_or(std::vector<std::string>{});
    if (std::ranges::any_of(roles, ledger::is_network_role))
        throw UsageError{
            "A manager cannot give admin, miner or witness. Admit the wallet without them. "
            "The admins then give them with `jotchain roles`."};
    Json::Array actions(1, Json::object({{"action", "staff.add"},
                                         {"roles", ledger::strings_to_json(roles)},
                                         {"token", request.token}}));
    if (is_manager)
        actions.push_back(
            Json::object({{"action", "staff.set_manager"},
                          {"manager", true},
                          {"wallet", registered ? text_of(*registered, "id") : key}}));
    return actions;
}

}  // namespace client
