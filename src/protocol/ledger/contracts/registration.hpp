// SPDX-License-Identifier: Apache-2.0
// A contract is a unit: one action registers all its functions, retires those that it no longer
// has, and makes it the owner of its collections.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/actions.hpp"

namespace ledger {

inline constexpr std::size_t kContractFunctionsMax = 64;
inline constexpr std::size_t kContractCollectionsMax = 64;
inline constexpr std::size_t kPowerfulRolesMax = 64;
/// Responses of the API contain a description, and must stay within the depth of JSON.
inline constexpr int kDescriptionDepthMax = 24;

/// The record epochs/contract.NAME.  It has `retired` if the contract was retired.
RecordKey contract_key(std::string_view name);
RecordKey source_key(std::string_view id);
std::optional<base::Json> find_contract(const contract::RecordView& state, std::string_view name);
/// Returns the source of any registered version of a contract.  `id` is its hash in hex.
std::optional<std::string> find_contract_source(const contract::RecordView& state,
                                                std::string_view id);

/// Checks the members of the payload of a `contract+jwt`.
base::RuleResult<void> check_contract_payload(const base::Json& payload,
                                              std::int64_t protocol_version);

ProtocolAction::Apply register_contract;  // {token}
ProtocolAction::Apply retire_contract;    // {name}

}  // namespace ledger
