// SPDX-License-Identifier: Apache-2.0
#include "postgres/schema.hpp"

#include <fmt/core.h>

#include <string_view>

#include "base/assert.hpp"
#include "ledger/limits.hpp"
#include "postgres/built_in_files.hpp"
#include "postgres/quoting.hpp"

namespace postgres {

static_assert(ledger::kBlockEntriesCeiling < kPositionsPerBlock);

namespace {

constexpr const char* kSelectCursor =
    "SELECT schema_version, network, height, block FROM jotchain.cursor";

/// The last table or index that the part creates.
const char* last_relation(SchemaPart part) {
    switch (part) {
        case SchemaPart::tables: return "jotchain.records";
        case SchemaPart::indexes: return "jotchain.versions_by_record";
        case SchemaPart::private_values: break;
    }
    return "jotchain_private.pending_vacuums";
}

std::string part_sql(SchemaPart part) {
    const std::string_view all{built_in_files().at("schema.sql")};
    const auto begin = all.find(fmt::format("\n-- PART {}:", static_cast<int>(part)));
    JOT_ASSERT(begin != std::string_view::npos);
    return std::string{all.substr(begin, all.find("\n-- PART ", begin + 1) - begin)};
}

Cursor select_cursor(Connection& database, const std::string& sql) {
    Rows rows;
    try {
        rows = database.query(sql, 4);
    } catch (const DatabaseError& error) {
        if (error.state() != kUndefinedTable) throw;
        throw Mismatch{"The database has no table jotchain.cursor, so it contains no ledger. "
                       "`jotchain replicate` creates the tables when it starts."};
    }
    if (rows.size() != 1)
        throw Mismatch{"The table jotchain.cursor must have exactly one row. Restore the database "
                       "from a backup, or replicate into an empty one."};
    if (rows[0][0] != "1")
        throw Mismatch{"Another version of jotchain has created the tables in this database. Use "
                       "that version, or replicate into an empty database."};
    const base::Height height{parse_integer(rows[0][2])};
    if (height.value < -1) throw Mismatch{"The height in jotchain.cursor is below -1."};
    return {rows[0][1], height, rows[0][3]};
}

}  // namespace

/// The catalog answers also without rights for the schema.
bool has_part(Connection& database, SchemaPart part) {
    return !database
                .query("SELECT 1 FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace "
                       "WHERE nspname || '.' || relname = " +
                           quote_literal(last_relation(part)),
                       1)
                .empty();
}

bool create_part(Connection& database, SchemaPart part) {
    if (has_part(database, part)) return false;
    database.execute(part_sql(part));
    return true;
}

Cursor read_cursor(Connection& database) { return select_cursor(database, kSelectCursor); }

Cursor begin_and_lock_cursor(Connection& database) {
    return select_cursor(database, fmt::format("BEGIN; {} FOR UPDATE", kSelectCursor));
}

std::string move_cursor_sql(const Cursor& cursor) {
    return fmt::format("UPDATE jotchain.cursor SET network = {}, height = {}, block = {};",
                       quote_literal(cursor.network), cursor.height.value,
                       quote_literal(cursor.block));
}

}  // namespace postgres
