// SPDX-License-Identifier: Apache-2.0
// What an organisation does without the admins.  Each action concerns the organisation of its
// sender.
#pragma once
#include "ledger/actions.hpp"

namespace ledger {

struct Organisation;

/// A role that opens only the organisation's own values needs no grant.
bool may_give(const Organisation& organisation, std::string_view role,
              const contract::RecordView& state);

// For a manager.
ProtocolAction::Apply add_staff;           // {roles, token}
ProtocolAction::Apply set_staff_roles;     // {give, take, wallet}
ProtocolAction::Apply revoke_staff;        // {wallet}
ProtocolAction::Apply restore_staff;       // {wallet}
ProtocolAction::Apply set_manager;         // {manager, wallet}
ProtocolAction::Apply leave_organisation;  // {}
ProtocolAction::Apply cancel_appointment;  // {appointment}

/// {appointment}.  A manager whose own rights are confirmed does this for all nodes.  Any other
/// member of staff does it only for the nodes that run with this wallet.
ProtocolAction::Apply confirm_appointment;

}  // namespace ledger
