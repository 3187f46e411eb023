// SPDX-License-Identifier: Apache-2.0
// What a service account may be, and what the node signs for it.  This file is pure.
#pragma once
#include <cstdint>
#include <optional>

#include "api/request.hpp"
#include "base/json.hpp"
#include "ledger/state.hpp"

namespace service_accounts {

enum class WalletState : std::uint8_t { waiting, active, revoked, privileged };

/// `wallet` is what the chain has of an account.
WalletState state_of(const std::optional<ledger::Wallet>& wallet);
const char* name_of(WalletState state);

/// Refuses all but an active wallet.  The key of a privileged one opens nothing, so no endpoint can
/// take a program for a manager or an admin.
std::optional<api::Response> refuse_wallet(WalletState state);
/// Refuses sign-offs, and all actions that are not those of a contract.
std::optional<api::Response> refuse_actions(const base::Json::Array& actions,
                                            const ledger::State& state);

/// Why the node can have no accounts.
struct Obstacle {
    const char* state;
    const char* text;

    [[nodiscard]] api::Response to_response() const;
};
inline constexpr Obstacle kNoWallet{"no_wallet",
                                    "This node runs without a wallet, so it cannot sign for a "
                                    "service account. Start it with --member."};
inline constexpr Obstacle kOldProtocol{
    "old_protocol", "Service accounts need protocol version 3. The admins switch to it with "
                    "`jotchain network params --protocol-version 3`."};
inline constexpr Obstacle kNoOrganisation{
    "no_organisation", "A service account belongs to an organisation, and you have none. An admin "
                       "creates it with `jotchain organisation create --own`."};
inline constexpr Obstacle kDamagedFiles{
    "files", "The node cannot read its service accounts. Its log says what to do."};
inline constexpr Obstacle kOtherDataKey{
    "files", "The node cannot sign for this account, because its file private.jwe was replaced. "
             "Remove the account, and create it again."};

}  // namespace service_accounts
