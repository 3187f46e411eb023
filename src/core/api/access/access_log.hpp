// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "api/request.hpp"
#include "ledger/state.hpp"

namespace api {

/// Returns a line for the log if the request was a login, a revocation, or an attempt to read
/// private values.  The line contains no value and no credential.  Strangers cannot cause lines.
std::optional<std::string> describe_access(const Request& request, const Response& response,
                                           const ledger::State& state);

/// Names a wallet, or else the operator, and the address of the request.
std::string describe_client(const Request& request, const std::optional<base::WalletId>& wallet,
                            const ledger::State& state);

}  // namespace api
