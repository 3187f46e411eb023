// SPDX-License-Identifier: Apache-2.0
// Reads the contract that a proposed token names from the uploads of its signer.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "ledger/state.hpp"
#include "registers/differences/contract_difference.hpp"

namespace api {

/// Returns the keys in `epochs` of the records whose texts together are the source.
std::vector<std::string> list_source_keys(const base::Json& payload, const std::string& signer,
                                          const ledger::State& state);

/// Returns nothing if a registration would miss an upload.  Requires: the payload is valid.
std::optional<registers::ContractDraft> read_uploaded_draft(const base::Json& payload,
                                                            const std::string& signer,
                                                            const ledger::State& state);

}  // namespace api
