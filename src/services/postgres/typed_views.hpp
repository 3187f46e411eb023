// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "postgres/connection.hpp"
#include "registers/register.hpp"

namespace postgres {

using CollectionTypes = std::map<std::string, registers::SharedTable>;

/// Describes each collection that a contract has or a function has ever used, unless it is hidden.
/// If no contract describes it, its types come from the source of the newest such function.
CollectionTypes find_collection_types(const chain::ValidBlock& tip);

enum class ViewKind {
    without_private,  // in the schema jotchain_views
    with_private,     // in jotchain_private_views, only for collections with private members
};

/// Creates the view of a collection, or replaces it if its description has changed.  It shows the
/// current form of records.  A column is NULL where a record lacks the member or has another type,
/// as one from an older contract may.
///
/// Throws DatabaseError with a SQLSTATE if the old view must stay for now: it is in use, or a
/// column has to go and another view depends on this one.  The connection remains usable then.
void update_view(Connection& database, const std::string& collection, const registers::Table& table,
                 ViewKind kind);

}  // namespace postgres
