-- SPDX-License-Identifier: Apache-2.0
--
-- The tables into which `jotchain replicate` writes the final blocks of one network.  The command
-- runs this file itself, each part when it is needed.  docs/POSTGRESQL.md explains how to use them.
--
-- There are no sequences, triggers or foreign keys, so that distributed databases accept the file.
--
-- A value is the canonical JSON text (RFC 8785) that the ledger has hashed.  It is not `jsonb`, which
-- would change the text, so that `jotchain replicate --check` could not compute the hash.  Canonical
-- text has sorted members and no spaces, so a publication can filter rows with LIKE.
--
-- A position orders all changes.  It is the height of the block times 1,000,000, plus the index of
-- the transaction in the block.  What the protocol changes by itself has the index 999,999.

-- PART 1: the tables.

CREATE SCHEMA IF NOT EXISTS jotchain;
-- For each collection of a contract, the command adds a view with typed columns to this schema.
CREATE SCHEMA IF NOT EXISTS jotchain_views;

-- The last block whose rows are in the tables.  The table has one row.  A writer locks it, adds the
-- rows of the next blocks and moves it in one transaction, so each block is written exactly once.
CREATE TABLE jotchain.cursor (
    is_only_row    boolean PRIMARY KEY CHECK (is_only_row),
    schema_version integer NOT NULL,
    network        text,             -- id of block 0; null before the first block
    height         bigint  NOT NULL, -- -1 before the first block
    block          text              -- id of the block at this height
);
INSERT INTO jotchain.cursor VALUES (true, 1, NULL, -1, NULL);

CREATE TABLE jotchain.blocks (
    height      bigint           PRIMARY KEY,
    id          text COLLATE "C" NOT NULL,
    time        timestamptz      NOT NULL,
    miner       text COLLATE "C" NOT NULL, -- id of a wallet, a key of the collection `wallets`
    state_root  text             NOT NULL, -- of the records of contracts after this block
    ledger_root text             NOT NULL  -- of the records of the protocol
);

-- All transactions, also those that failed.  Votes of witnesses have no row.
CREATE TABLE jotchain.transactions (
    position bigint           PRIMARY KEY,
    height   bigint           NOT NULL,
    id       text COLLATE "C" NOT NULL,
    wallet   text COLLATE "C" NOT NULL, -- that signed it
    action   text             NOT NULL, -- name of its first action
    actions  integer          NOT NULL, -- how many it has
    gas      bigint           NOT NULL,
    failure  text,                      -- why it changed nothing; null if it was applied
    events   text             NOT NULL  -- canonical JSON: [{"action":0,"data":…,"text":"…"}]
);

-- Every value that a record has had.  Rows are only added.  A record of the protocol, such as a
-- wallet, has at most one version in each block.
--
-- Do not filter this table by value in a publication: deletions would never arrive.
CREATE TABLE jotchain.versions (
    collection text COLLATE "C" NOT NULL,
    key        text COLLATE "C" NOT NULL,
    position   bigint           NOT NULL,
    value      text,                      -- null: the record was deleted
    PRIMARY KEY (position, collection, key)
);

-- All records after the block of the cursor.
CREATE TABLE jotchain.records (
    collection text COLLATE "C" NOT NULL,
    key        text COLLATE "C" NOT NULL,
    value      text             NOT NULL,
    PRIMARY KEY (collection, key)
);
-- A publication can filter only by columns of the replica identity.
ALTER TABLE jotchain.records REPLICA IDENTITY FULL;

-- PART 2: secondary indexes.  They are built after the backfill, which is faster without them.

CREATE INDEX IF NOT EXISTS blocks_by_time ON jotchain.blocks (time);
CREATE INDEX IF NOT EXISTS transactions_by_id ON jotchain.transactions (id);
CREATE INDEX IF NOT EXISTS transactions_by_wallet ON jotchain.transactions (wallet, position);
CREATE INDEX IF NOT EXISTS versions_by_record ON jotchain.versions (collection, key, position);

-- PART 3: private values, only with --private.

CREATE SCHEMA IF NOT EXISTS jotchain_private;
-- The views of jotchain_views, with the private members as further columns.
CREATE SCHEMA IF NOT EXISTS jotchain_private_views;

-- The private values of the current records.  In jotchain.records, such a value is [{"...":DIGEST}].
CREATE TABLE jotchain_private.record_values (
    collection text COLLATE "C" NOT NULL,
    key        text COLLATE "C" NOT NULL,
    digest     text COLLATE "C" NOT NULL,
    value      text             NOT NULL, -- canonical JSON
    PRIMARY KEY (collection, key, digest)
);
-- Otherwise ANALYZE would copy values into pg_statistic, where they would outlive their rows.
ALTER TABLE jotchain_private.record_values ALTER COLUMN value SET STATISTICS 0;

-- Has a row for each deletion whose values may still be in the files of record_values.  The row
-- goes when VACUUM FULL has removed them.
CREATE TABLE jotchain_private.pending_vacuums (
    since timestamptz PRIMARY KEY
);
