// SPDX-License-Identifier: Apache-2.0
// The registers of a state.  Each version of a contract is parsed once, and all readers share the
// result.  Any thread may call these functions.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "ledger/state.hpp"
#include "registers/register.hpp"

namespace registers {

/// `record` is the text of a record `epochs/contract.NAME`, also of an earlier one.
SharedRegister share_register(std::string_view record);

/// These three never return null.  A register without a name, or an empty table, says that there is
/// no such contract.
SharedRegister find_register(const contract::RecordView& state, const std::string& name);
SharedRegister find_owning_register(const ledger::State& state, const std::string& collection);
SharedTable find_table(const ledger::State& state, const std::string& collection);

/// Returns all, also the retired ones, in the order of their names.
Registers list_registers(const ledger::State& state);
/// Returns the table of each collection whose owner describes it, by name.
std::map<std::string, SharedTable> list_tables(const ledger::State& state);

/// Returns the records of all contracts as they are stored.  They are valid as long as the state.
std::vector<std::string_view> list_contract_texts(const ledger::State& state);

/// Returns a record of a state, or null.
base::Json read_record(const contract::RecordView& state, const contract::RecordKey& key);
/// Returns 0 for a record or a payload without a version.
std::int64_t read_version(const base::Json& record);

}  // namespace registers
