// SPDX-License-Identifier: Apache-2.0
// The parts of a NextStep of openapi/schemas.json.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "ledger/state.hpp"

namespace api {

using Wallets = std::vector<ledger::Wallet>;

base::Json make_step(const char* step, const std::string& text, const Wallets& wallets = {},
                     const std::vector<std::string>& roles = {});

/// Returns, for each wallet, the command that gives it the roles.
std::string write_role_commands(const Wallets& wallets, const std::vector<std::string>& roles);

/// Returns the private columns that these reading roles open, by table.
base::Json list_opened(const ledger::State& state, const std::vector<std::string>& roles);
/// Returns, for example, "students (name, born) and transcripts".
std::string write_opened_tables(const base::Json& opened);

}  // namespace api
