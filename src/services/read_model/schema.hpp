// SPDX-License-Identifier: Apache-2.0
// The tables of `read_model.db`.  They use no function, collation or trigger of ours, so any
// program with SQLite can read them.  docs/POSTGRESQL.md describes the views.
#pragma once
#include <cstddef>
#include <cstdint>

#include "base/id.hpp"

namespace read_model {

/// A file with an older version is made again.  Raise it when the schema changes.  A change of
/// words or sort keys needs only another `terms_version`.
inline constexpr std::int64_t kSchemaVersion = 10;
inline constexpr std::int64_t kPositionsPerBlock = 1'000'000;
inline constexpr std::int64_t kRecordsPerCollection = std::int64_t{1} << 40;
/// Rows of `members` for one collection: two for its key, and the first 32 names in its records.
inline constexpr std::size_t kMembersMax = 34;
/// A declared collection has rows for this many of its members.
inline constexpr std::size_t kDeclaredMembersMax = 256;
/// The member that represents the key in the order of the collation.
inline constexpr const char* kCollatedKey = "(key)";

/// The column `id_start` of the table `entries`.
inline std::int64_t id_start(const base::EntryId& id) {
    std::uint64_t start = 0;
    for (std::size_t i = 0; i < sizeof start; ++i) start = start << 8U | id.hash[i];
    return static_cast<std::int64_t>(start);
}

inline constexpr const char* kSchema = R"(
CREATE TABLE terms (                 -- one row: what has made the words and sort keys
    version TEXT NOT NULL
);

CREATE TABLE blocks (                -- the newest row says how far the file is
    height        INTEGER PRIMARY KEY,
    id            TEXT NOT NULL,
    time          INTEGER NOT NULL,  -- seconds since 1970
    first_version INTEGER NOT NULL
);

CREATE TABLE transactions (
    position      INTEGER PRIMARY KEY,  -- height * 1,000,000 + index in the block
    id            TEXT NOT NULL,
    wallet        TEXT NOT NULL,
    action        TEXT NOT NULL,     -- the name of its first action
    actions       INTEGER NOT NULL,  -- how many it has
    refusal       TEXT,              -- null: it was applied
    first_version INTEGER NOT NULL,
    changes       INTEGER NOT NULL,  -- how many versions it has written
    secret        BLOB NOT NULL,     -- for the salts of its entries in trails
    proposer      TEXT,              -- of the change that it has applied
    approvals     TEXT,              -- JSON: the wallets that have approved that change
    events        TEXT NOT NULL,     -- JSON: [{"action":…,"data":…,"text":…},…]
    height        INTEGER AS (position / 1000000)
);
CREATE INDEX transactions_by_wallet ON transactions (wallet);
CREATE INDEX refused_transactions ON transactions (position, wallet) WHERE refusal IS NOT NULL;

CREATE TABLE entries (               -- finds transactions and votes by their ids
    position INTEGER PRIMARY KEY,
    id_start INTEGER NOT NULL        -- the first 8 bytes
);
CREATE INDEX entries_by_id ON entries (id_start);

CREATE TABLE collections (
    id          INTEGER PRIMARY KEY,
    name        TEXT NOT NULL UNIQUE,
    count       INTEGER NOT NULL DEFAULT 0,
    description TEXT NOT NULL DEFAULT 'null',  -- JSON: its entry in the newest contract
    formulas_since INTEGER NOT NULL DEFAULT 0  -- the position from which it has had its formulas
);

CREATE TABLE records (               -- a row remains when its record is deleted or undone
    id         INTEGER PRIMARY KEY,  -- collection * 2^40 + number, so a collection is a range
    collection INTEGER NOT NULL,
    key        TEXT NOT NULL,
    UNIQUE (collection, key)
);

CREATE TABLE looks (                 -- apart from `records`, whose pages a search reads
    look   TEXT NOT NULL,            -- the same for keys that a reader can take for each other
    record INTEGER NOT NULL,
    PRIMARY KEY (look, record)
) WITHOUT ROWID;

CREATE TABLE stored_versions (       -- the newest version of a record is the current one
    id       INTEGER PRIMARY KEY,
    record   INTEGER NOT NULL,
    position INTEGER NOT NULL,       -- of its transaction; index 999,999: there is none
    actions  TEXT,                   -- JSON: [{"name":…,"reason":…},…], which have written it
    value    TEXT,                   -- JSON; null: the record was deleted
    base     INTEGER                 -- if it is set, `value` is a patch for that version (RFC 7396)
);
CREATE INDEX versions_by_record ON stored_versions (record, position);

CREATE VIEW versions AS              -- with whole values; `|| ''` makes them plain texts
    SELECT id, record, position, actions, CASE WHEN base IS NULL THEN value ELSE
        json_patch((SELECT value FROM stored_versions WHERE id = own.base), value) || ''
        END AS value
    FROM stored_versions AS own;

CREATE TABLE erased_cells (          -- has a row for each version with a cell that is erased
    record   INTEGER NOT NULL,
    position INTEGER NOT NULL,
    names    TEXT NOT NULL,          -- JSON: the members that had the values
    PRIMARY KEY (record, position)
) WITHOUT ROWID;
CREATE TABLE outdated (              -- the records that were last written before `formulas_since`
    record INTEGER PRIMARY KEY
);

CREATE TABLE erasures (              -- of the earlier private values of a record
    position   INTEGER NOT NULL,
    number     INTEGER NOT NULL,     -- in its transaction, from 0
    collection INTEGER NOT NULL,
    key        TEXT NOT NULL,
    members    TEXT NOT NULL,        -- JSON: their names
    actions    TEXT NOT NULL,        -- as in `versions`
    PRIMARY KEY (position, number)
) WITHOUT ROWID;

CREATE TABLE trail_entries (         -- numbers the versions and erasures as the trails do
    id       INTEGER PRIMARY KEY,    -- collection * 2^40 + number
    position INTEGER NOT NULL,       -- for a seed, the first one of the first block with trails
    version  INTEGER,
    erasure  INTEGER,                -- its `number`, if there is no version
    key      TEXT NOT NULL,          -- with these two, a reader needs no random access
    owner    TEXT                    -- `before` of the label
);

CREATE TABLE members (
    id         INTEGER PRIMARY KEY,
    collection INTEGER NOT NULL,
    name       TEXT NOT NULL,        -- empty and `(key)`: the key; `(items)PATH`: a list
    is_private INTEGER NOT NULL DEFAULT 0,  -- a record has had a digest there
    is_public  INTEGER NOT NULL DEFAULT 0,  -- a record has had a plain value there
    is_sorted  INTEGER NOT NULL,     -- it has rows in sort_keys
    UNIQUE (collection, name)
);

CREATE TABLE sort_keys (             -- of the current records, in their current form
    member   INTEGER NOT NULL,
    sort_key BLOB NOT NULL,
    record   INTEGER NOT NULL,
    key      TEXT,                   -- of the record, if the member is a date or a number
    PRIMARY KEY (member, sort_key, record)
) WITHOUT ROWID;
CREATE INDEX sort_keys_by_key ON sort_keys (member, key) WHERE key IS NOT NULL;

CREATE TABLE sort_counts (           -- how many rows of sort_keys follow, up to the next row here
    member   INTEGER NOT NULL,
    sort_key BLOB NOT NULL,
    record   INTEGER NOT NULL,       -- 0 in the first row of a member
    count    INTEGER NOT NULL,
    PRIMARY KEY (member, sort_key, record)
) WITHOUT ROWID;

CREATE VIRTUAL TABLE search USING fts5 (
    words, content = '', columnsize = 0, detail = none, prefix = '1 2', tokenize = 'ascii'
);

CREATE VIEW latest AS                -- like `current`, by number and with deleted records
    SELECT records.id AS record, collection, key, value, position / 1000000 AS height,
           versions.id AS version
    FROM records CROSS JOIN versions ON versions.id =
        (SELECT id FROM versions WHERE record = records.id ORDER BY position DESC LIMIT 1);

CREATE VIEW current AS
    SELECT collections.name AS collection, key, value, height
    FROM collections JOIN latest ON latest.collection = collections.id
    WHERE value IS NOT NULL;

CREATE VIEW history AS
    SELECT collections.name AS collection, key, value, blocks.height, time, versions.position,
           transactions.id AS transaction_id, wallet, action, versions.actions, proposer, approvals
    FROM collections
    JOIN records ON records.collection = collections.id
    JOIN versions ON versions.record = records.id
    JOIN blocks ON blocks.height = versions.position / 1000000
    LEFT JOIN transactions ON transactions.position = versions.position;

CREATE VIEW events AS
    SELECT height, transactions.id AS transaction_id, wallet,
           json_extract(event.value, '$.text') AS text, json_extract(event.value, '$.data') AS data
    FROM transactions JOIN json_each(events) AS event;
)";

}  // namespace read_model
