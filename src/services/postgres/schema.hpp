// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

#include "base/id.hpp"
#include "postgres/connection.hpp"

namespace postgres {

// What the code knows about schema.sql.

inline constexpr std::int64_t kPositionsPerBlock = 1'000'000;

/// What `records` should contain, and the deleted records with the value NULL.
inline constexpr const char* kSelectLatestVersions =
    "SELECT DISTINCT ON (collection, key) collection, key, value FROM jotchain.versions "
    "ORDER BY collection DESC, key DESC, position DESC";

enum class SchemaPart { tables = 1, indexes = 2, private_values = 3 };

bool has_part(Connection& database, SchemaPart part);
/// Runs this part of schema.sql in one transaction, unless that has happened before.  Returns true
/// if it has run the part.
bool create_part(Connection& database, SchemaPart part);

/// The row of the table `cursor`.  The ids are empty before the first block.
struct Cursor {
    std::string network;
    base::Height height{-1};
    std::string block;
};

// These functions throw Mismatch if the database has no cursor that this program can use.

Cursor read_cursor(Connection& database);
/// Begins a transaction, in which no other writer can change the tables.
Cursor begin_and_lock_cursor(Connection& database);

/// Returns the statement that moves the cursor.
std::string move_cursor_sql(const Cursor& cursor);

}  // namespace postgres
