// SPDX-License-Identifier: Apache-2.0
// A table is retired in three steps:
//
// 1. A version closes it.  So the admins agree before anything is erased, and nobody adds a record.
// 2. Its generated `erase` is called for each record that GET /v1/unerased lists.
// 3. A version removes it, or its whole contract is retired.  See
// api/contracts/unerased_values.hpp.
//
// The ledger shows which step is next, so anybody can continue.  All throw tables::ImportError.
#pragma once
#include <string>

#include "design/edited_collection.hpp"

namespace design {

/// It refuses a table that the third step could not remove.
std::string close_table(const std::string& source, const std::string& name);
std::string close_all_tables(std::string source);
/// It takes the views and the labels of the table along.
void remove_closed_table(EditedCollection& edited);

}  // namespace design
