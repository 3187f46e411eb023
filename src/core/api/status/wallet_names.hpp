// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "ledger/state.hpp"

namespace api {

inline constexpr std::size_t kNamesShownMax = 8;  // anyone can request the status

/// Returns the id if the state lacks the wallet.
std::string name_of_wallet(const ledger::State& state, const base::WalletId& id);
/// Returns, for example, "Law, Arts", or the first kNamesShownMax names and ", and others".
std::string list_wallet_names(const ledger::State& state, const std::vector<base::WalletId>& ids);

}  // namespace api
