// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "lang/syntax.hpp"
#include "postgres/connection.hpp"

namespace postgres {

using CollectionTypes = std::map<std::string, lang::Type>;

/// Returns the type of each collection that a function has ever used.  It comes from the source of
/// the newest such function.  Without a source, the type is `value`.
CollectionTypes find_collection_types(const chain::ValidBlock& tip);

enum class ViewKind {
    without_private,  // in the schema jotchain_views
    with_private,     // in jotchain_private_views, only for collections with private members
};

/// Creates the view of a collection, or replaces it if the type has changed.  A column is NULL
/// where a record lacks the member or has another type, as one from an older contract may.
///
/// Throws DatabaseError with a SQLSTATE if the old view must stay for now: it is in use, or a
/// column has to go and another view depends on this one.  The connection remains usable then.
void update_view(Connection& database, const std::string& collection, const lang::Type& type,
                 ViewKind kind);

}  // namespace postgres
