// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>
#include <string_view>

#include "ledger/apply.hpp"

namespace ledger {

/// Who may use an action of the protocol.
enum class Permission {
    admin,
    admin_or_owner,  // admins, and the wallet that the argument `wallet` names
    manager,         // of any organisation
    staff,           // of any organisation
    appointee,       // any wallet that still has its key; the action checks the rest
    any_wallet,
};

/// An action that the protocol defines.  The table in actions.cpp contains all of them.
struct ProtocolAction {
    /// Applies the action to `changes`.  `arguments` is the whole action, also its member `action`.
    /// Refuses with rules of chapters 1, 2, 4 and 5.  After a refusal, `changes` can be incomplete,
    /// so the caller must discard them.  Requires: the sender has permission.
    using Apply = base::RuleResult<void>(const base::Json& arguments, const TxContext& context,
                                         Overlay& changes, ValidationCache& cache);
    /// Returns true if one of several admins may not use the action alone.  The arguments have not
    /// been validated yet.
    using NeedsApproval = bool(const base::Json& arguments, const base::WalletId& sender,
                               const contract::RecordView& state);
    std::string_view name;
    std::int64_t gas;
    Permission permission;
    Apply* apply;
    NeedsApproval* needs_approval;  // null if a proposed change cannot contain the action
    /// Later actions have a dot in their names, which no function of version 1 can have.
    std::int64_t first_version = name.contains('.') ? 2 : 1;
};

std::span<const ProtocolAction> protocol_actions();
/// Returns null if the protocol does not define an action with this name in any version.
const ProtocolAction* find_protocol_action(std::string_view name);
/// Finds an item of a proposed change, which need not be valid, among the actions of this version.
const ProtocolAction* find_proposed_action(const base::Json& item, std::int64_t version);

/// The gas of the action.  `propose_change` also pays for the actions that it proposes.
std::int64_t gas_of(const ProtocolAction& action, const base::Json& arguments,
                    std::int64_t version = 2);

/// Returns true if this wallet may use the action with these arguments.
bool may_use(const ProtocolAction& action, const base::Json& arguments, const Wallet& sender);

/// Returns true if one of several admins cannot give the role alone.
bool is_powerful_role(std::string_view role, const contract::RecordView& state);

}  // namespace ledger
