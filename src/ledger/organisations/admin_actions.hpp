// SPDX-License-Identifier: Apache-2.0
// What the admins can do with an organisation.  All of it needs their approval.
#pragma once
#include "ledger/actions.hpp"

namespace ledger {

ProtocolAction::Apply create_organisation;   // {id, name, roles, token}
ProtocolAction::Apply grant_roles;           // {give, organisation, take}
ProtocolAction::Apply suspend_organisation;  // {organisation}
ProtocolAction::Apply resume_organisation;   // {organisation}
ProtocolAction::Apply appoint_manager;       // {organisation, token}

}  // namespace ledger
