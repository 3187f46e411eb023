// SPDX-License-Identifier: Apache-2.0
#include "service_accounts/guard.hpp"

#include <utility>

#include "api/access/credentials.hpp"
#include "api/problems.hpp"
#include "sign_on/signing.hpp"

namespace service_accounts {

WalletState state_of(const std::optional<ledger::Wallet>& wallet) {
    if (!wallet) return WalletState::waiting;
    if (wallet->revoked || !wallet->is_held()) return WalletState::revoked;
    return sign_on::is_privileged(*wallet) ? WalletState::privileged : WalletState::active;
}

const char* name_of(WalletState state) {
    switch (state) {
        case WalletState::waiting: return "waiting";
        case WalletState::active: return "active";
        case WalletState::revoked: return "revoked";
        case WalletState::privileged: return "privileged";
    }
    std::unreachable();
}

std::optional<api::Response> refuse_wallet(WalletState state) {
    switch (state) {
        case WalletState::active: return std::nullopt;
        case WalletState::waiting:
            return api::problem(403, "Forbidden",
                                "This service account is not in the register yet. A manager must "
                                "add it to the staff, on the page Service accounts.");
        case WalletState::revoked:
            return api::unauthorized("The wallet of this service account is revoked, or its "
                                     "organisation is suspended. Ask a manager.");
        case WalletState::privileged:
            return api::problem(403, "Forbidden",
                                "This service account was made a manager, an admin, a miner or a "
                                "witness. Its API keys work again when that is undone.");
    }
    std::unreachable();
}

std::optional<api::Response> refuse_actions(const base::Json::Array& actions,
                                            const ledger::State& state) {
    const auto has_sign_off = sign_on::check_actions(actions, state);
    if (!has_sign_off) return api::problem(403, "Forbidden", has_sign_off.error().detail);
    if (*has_sign_off)
        return api::problem(403, "Forbidden",
                            "A service account cannot give a sign-off. A person must do that.");
    return std::nullopt;
}

api::Response Obstacle::to_response() const {
    return api::problem(api::kAccountsUnavailable, text, base::Json::object({{"state", state}}));
}

}  // namespace service_accounts
