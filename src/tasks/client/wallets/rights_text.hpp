// SPDX-License-Identifier: Apache-2.0
// Puts rights into words.  The node has decided them.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace client {

/// Returns the lines for an answer of `GET /v1/rights`.
std::vector<std::string> describe_rights(const base::Json& answer);

/// Returns a line for each `read` right of a contract.
std::vector<std::string> describe_read_rights(const registers::Register& contract);

}  // namespace client
