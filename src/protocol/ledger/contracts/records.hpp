// SPDX-License-Identifier: Apache-2.0
// Reads registered contracts and their sources.
//
// Description parts and source parts are never deleted.  So a state can join each head that its
// chain has ever had.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "ledger/state.hpp"

namespace ledger {

/// The record epochs/contract.NAME: a whole contract, or a head.  It has `retired` if the contract
/// was retired.
RecordKey contract_key(std::string_view name);
RecordKey description_part_key(std::string_view id);
RecordKey source_key(std::string_view id);
RecordKey source_part_key(std::string_view id);

/// Returns the record as it is stored.
std::optional<base::Json> find_contract_record(const contract::RecordView& state,
                                               std::string_view name);
/// Returns the record in the shape of a whole contract.
std::optional<base::Json> find_contract(const contract::RecordView& state, std::string_view name);
/// Gives any record or token of a contract that shape.  It leaves out the parts that `find_part`
/// does not find, which only a token can name.
base::Json join_contract(base::Json contract, const contract::RecordView& state);

/// Finds a registered description part or source part, or a part that an admin has uploaded.
std::optional<base::Json> find_part(const contract::RecordView& state, std::string_view id);

/// Returns the source of any registered version of a contract.  `id` is its hash in hex.
std::optional<std::string> find_contract_source(const contract::RecordView& state,
                                                std::string_view id);

}  // namespace ledger
