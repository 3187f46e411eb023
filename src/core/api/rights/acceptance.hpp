// SPDX-License-Identifier: Apache-2.0
// A majority of the admins can register any contract.  So its `read` rights open the values of an
// organisation only after a manager has accepted that version on the organisation's node.
#pragma once
#include <optional>
#include <string>

#include "api/endpoints.hpp"
#include "base/json.hpp"
#include "registers/register.hpp"

namespace api {

/// Whether the wallet is staff of the node's organisation, by no unconfirmed appointment.
bool is_confirmed_colleague(const ledger::Wallet& node, const ledger::Wallet& wallet);
/// Returns the wallet with this id if it is such a colleague.  It can be revoked.
std::optional<ledger::Wallet> find_colleague(const engine::View& view, const std::string& wallet);
bool may_accept(const engine::View& view, const std::string& wallet);
/// Whether the person is such a manager, or an admin if the wallet of the node has no organisation.
bool oversees_node(const engine::View& view, const ledger::Wallet& person);

/// Returns the id of the manager who has accepted this version of a contract.  Unless
/// the node has a decision about it, a manager who has proposed it has also accepted it.
std::optional<std::string> find_accepting_manager(const engine::View& view,
                                                  const registers::Register& contract,
                                                  Queries& queries);
/// Returns a RightsAcceptance of openapi/schemas.json.
base::Json describe_acceptance(const engine::View& view, const registers::Register& contract,
                               Queries& queries);

/// The response if private_data::Acceptances::save has failed.
Response report_unsaved_decision();
/// Saves a decision on a thread of the read model, so that no HTTP thread waits for the disk.  It
/// also does so if the read model is behind or unusable.
Query make_decision_query(const std::function<Response(const engine::View&)>& save);
Outcome save_acceptance(const NodeRequest& request);

}  // namespace api
