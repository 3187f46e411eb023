// SPDX-License-Identifier: Apache-2.0
// The checks of a contract token and of a description part that need no state.
#pragma once
#include <cstddef>
#include <cstdint>

#include "base/fault.hpp"
#include "base/json.hpp"

namespace ledger {

// These limits are for a whole contract.  contract/parts.hpp has those for one in parts.
inline constexpr std::size_t kContractFunctionsMax = 64;
inline constexpr std::size_t kContractCollectionsMax = 64;
inline constexpr std::size_t kPowerfulRolesMax = 64;
/// Responses of the API contain a description, and must stay within the depth of JSON.
inline constexpr int kDescriptionDepthMax = 24;

/// Returns true for a list of 1 to `count_max` hashes in hex.
bool is_id_list(const base::Json& list, std::size_t count_max);

/// Checks the members of the payload of a `contract+jwt`, in either form.
base::RuleResult<void> check_contract_payload(const base::Json& payload,
                                              std::int64_t protocol_version);
base::RuleResult<void> check_description_part(const base::Json& part);

}  // namespace ledger
