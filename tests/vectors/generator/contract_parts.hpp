// SPDX-License-Identifier: Apache-2.0
// The parts of contracts.  All tokens are signed by the founder, unless they name another signer.
#pragma once
#include <string>
#include <vector>

#include "block_cases.hpp"

namespace vectors {

/// Returns the payload of a function that does nothing.
Json idle_function(const char* name, std::int64_t version, Json::Array collections = {});
Json upload_function(const Json& function);
Json upload_source(const std::string& source);
/// Returns the payload of a contract token.  Its source is the text "source".
Json contract_payload(const char* name, std::int64_t version, const std::vector<Json>& functions,
                      std::string_view collections = "{}");
Json register_contract(const Json& payload, const std::string& who = "founder");
/// Returns the actions that upload and register a contract.
std::vector<Json> install_contract(const char* name, std::int64_t version,
                                   const std::vector<Json>& functions,
                                   std::string_view collections = "{}");

}  // namespace vectors
