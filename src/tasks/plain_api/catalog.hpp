// SPDX-License-Identifier: Apache-2.0
// Finds the tables and the actions of a register in the state.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "ledger/state.hpp"
#include "registers/action.hpp"
#include "registers/table.hpp"

namespace plain_api {

/// Each table of the plain API has its derived columns among its `columns`.
using registers::Table;

/// Returns the collections that a contract describes and does not hide.
std::vector<Table> list_tables(const ledger::State& state);
/// Returns the name of a generated action, or an empty text.
std::string name_action(const ledger::State& state, const Table& table, registers::Verb verb);
/// Returns the functions that are not retired.
std::vector<std::string> list_actions(const ledger::State& state);

// These three throw Refusal if there is none.
Table find_table(const ledger::State& state, const std::string& name);
client::ArgumentFields find_action(const ledger::State& state, const std::string& name);
client::ArgumentFields find_action(const ledger::State& state, const Table& table,
                                   registers::Verb verb);

/// Returns the arguments that an earlier version of the action has restricted to organisations, and
/// that have more readers now.
std::vector<std::string> list_opened_arguments(const ledger::State& state,
                                               const client::ArgumentFields& action);

/// Returns a question that begins with a space, or an empty text.
std::string suggest_name(const std::string& typed, const std::vector<std::string>& known);

}  // namespace plain_api
