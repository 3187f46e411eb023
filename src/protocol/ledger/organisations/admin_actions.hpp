// SPDX-License-Identifier: Apache-2.0
// What the admins can do with an organisation.  All of it needs their approval.
#pragma once
#include "ledger/actions.hpp"

namespace ledger {

ProtocolAction::Apply create_organisation;   // {id, name, roles, token}
ProtocolAction::Apply grant_roles;           // {give, organisation, take}
ProtocolAction::Apply suspend_organisation;  // {organisation}
ProtocolAction::Apply resume_organisation;   // {organisation}, and {token} after it has left
ProtocolAction::Apply appoint_manager;       // {organisation, token}

/// {organisation}.  With this action, and not with an admin's, an appointee takes office.
ProtocolAction::Apply accept_appointment;

}  // namespace ledger
