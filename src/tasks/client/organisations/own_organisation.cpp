// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/own_organisation.hpp"

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/role_changes.hpp"
#include "client/organisations/staff.hpp"

namespace client {

base::Json::Array plan_own_organisation(const Node& node, jose::Signer& signer) {
    const auto wallet = request_own_wallet(node, signer);
    const auto plan = node.get("/v1/wallets/" + text_of(wallet, "id") + "/organisation-plan");
    if (const auto* obstacle = plan.find("obstacle"))
        throw RefusedError{text_of(*obstacle, "detail")};
    const auto id = text_of(plan, "id");
    const auto token = sign_staff_token(signer, text_of(wallet, "name"), request_network_id(node),
                                        id, ledger::Post::first_manager, node.clock().now());
    auto actions = create_organisation_actions(node, id, text_of(plan, "name"),
                                               texts_of(plan, "roles"), token);
    for (const auto& roles : list_of(plan, "grants"))
        actions.push_back(make_grant_action(id, roles));
    return actions;
}

}  // namespace client
