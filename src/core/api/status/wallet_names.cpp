// SPDX-License-Identifier: Apache-2.0
#include "api/status/wallet_names.hpp"

#include <ranges>

#include "ledger/members.hpp"

namespace api {

std::string name_of_wallet(const ledger::State& state, const base::WalletId& id) {
    const auto wallet = ledger::find_wallet(state, id);
    return wallet ? wallet->name : base::text(id);
}

std::string list_wallet_names(const ledger::State& state, const std::vector<base::WalletId>& ids) {
    std::string names;
    for (const auto& id : ids | std::views::take(kNamesShownMax))
        names += (names.empty() ? "" : ", ") + name_of_wallet(state, id);
    return ids.size() > kNamesShownMax ? names + ", and others" : names;
}

}  // namespace api
