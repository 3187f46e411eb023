// SPDX-License-Identifier: Apache-2.0
// A table of people has numbers or codes as its keys, so that their names stay private.  The cells
// that refer to it still have the names.
#pragma once
#include <string>
#include <vector>

#include "client/node.hpp"
#include "registers/table.hpp"
#include "tables/columns.hpp"
#include "tables/dry_runner.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Returns the columns by whose values a cell can mean a record.
std::vector<std::string> list_naming_members(const registers::Table& described);

/// Replaces a reference that is no key by the key of the only record that has it as its `name`, or
/// as a member of its title.  If several have it, the row becomes faulty. It reads the whole target
/// once for each column with names.
void resolve_named_references(const client::Node& node, DryRunner& runner,
                              const ImportColumns& columns, const RowList& rows);

}  // namespace tables
