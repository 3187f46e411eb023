// SPDX-License-Identifier: Apache-2.0
// A record can refer to another one of its collection, whose row may come later in the file.
#pragma once
#include "client/argument_fields.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Sets the parents and the level of each row, and sorts the rows by their level.  Rows that refer
/// to each other in a circle keep their order, so the contract refuses them.
void order_by_references(const client::ArgumentFields& fields, RowList& rows);

/// Returns the action of a row without the references to its own collection that it can lack.
base::Json remove_own_references(const client::ArgumentFields& fields, base::Json action);

}  // namespace tables
