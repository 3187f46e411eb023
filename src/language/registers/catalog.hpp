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

/// Returns a table as a version of its contract has described it.  `record` is the text of a record
/// `epochs/contract.NAME`, also of an earlier one.  Of a contract in parts, it parses only the
/// table's own part, so the table lacks the derived columns that need other tables.
SharedTable share_earlier_table(std::string_view record, const std::string& collection,
                                const contract::RecordView& state);

/// These three never return null.  A register without a name, or an empty table, says that there is
/// no such contract.
SharedRegister find_register(const contract::RecordView& state, const std::string& name);
SharedRegister find_owning_register(const contract::RecordView& state,
                                    const std::string& collection);
SharedTable find_table(const ledger::State& state, const std::string& collection);

/// Returns all, also the retired ones, in the order of their names.
Registers list_registers(const ledger::State& state);
/// Returns the table of each collection whose owner describes it, by name.
std::map<std::string, SharedTable> list_tables(const ledger::State& state);

/// Returns the records of all contracts as they are stored, so without their parts.  They are valid
/// as long as the state.
std::vector<std::string_view> list_contract_texts(const ledger::State& state);

/// Returns the source lines of a function, which has its `id` and its `source` as in the API.  Each
/// refusal asks for them, and they need the compiler.  So the last ones are remembered.
std::vector<int> find_source_lines(const base::Json& function, const contract::RecordView& state);

/// Returns the tables about whose history an admin must still decide.  Most commands ask for them,
/// and they need the parser.  So they are remembered.
std::vector<std::string> find_undecided_histories(const Register& contract,
                                                  const contract::RecordView& state);

/// Returns a record of a state, or null.
base::Json read_record(const contract::RecordView& state, const contract::RecordKey& key);
/// Returns the record of the last version of a function, or null.  That of its contract can be
/// higher.
base::Json read_last_function(const contract::RecordView& state, const std::string& name);
/// Returns 0 for a record or a payload without a version.
std::int64_t read_version(const base::Json& record);

}  // namespace registers
