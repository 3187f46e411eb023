// SPDX-License-Identifier: Apache-2.0
#include "postgres/block_writer.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <utility>

#include "postgres/quoting.hpp"

namespace postgres {

namespace {

std::string stored_block_id(Connection& database, base::Height height) {
    return database.query_text(
        fmt::format("SELECT id FROM jotchain.blocks WHERE height = {}", height.value));
}

}  // namespace

BlockWriter::BlockWriter(Connection& database, std::int64_t commit_blocks)
    : database_{database}, commit_blocks_{commit_blocks} {
    // `records` grows faster than its statistics, and the planner would scan it for each commit.
    database_.execute_if_supported(
        "SET enable_hashjoin = off; SET enable_mergejoin = off; SET jit = off");
    create_part(database_, SchemaPart::tables);
    height_ = read_cursor(database_).height;
    read_keys();
}

void BlockWriter::read_keys() {
    constexpr std::int64_t kKeysMax = 2'000'000;  // so that a new connection takes only seconds
    std::int64_t count = 0;
    keys_.emplace();
    database_.for_each_row(
        fmt::format("SELECT collection, key FROM jotchain.records LIMIT {}", kKeysMax), 2,
        [&](auto row) {
            keys_->add(row[0], row[1]);
            ++count;
        });
    if (count == kKeysMax) keys_.reset();
}

/// If somebody has added a row that `keys_` lacks, COPY fails, and the next writer finds the row.
std::string BlockWriter::delete_records_sql(const std::vector<ledger::RecordKey>& changed) {
    TextArray collections;
    TextArray keys;
    for (const auto& [collection, key] : changed) {
        if (keys_ && !keys_->add(collection, key)) continue;
        collections.add(collection);
        keys.add(key);
    }
    if (keys.is_empty()) return {};
    return fmt::format(
        "DELETE FROM jotchain.records AS r USING unnest({}, {}) AS changed (collection, key) "
        "WHERE r.collection = changed.collection AND r.key = changed.key;",
        collections.sql(), keys.sql());
}

BlockWriter::CommitSummary BlockWriter::advance(const chain::ValidBlockPtr& final,
                                                base::Height last) {
    // A lock is a write, so an idle writer takes none.
    const bool may_write = height_ < last;
    auto cursor = may_write ? begin_and_lock_cursor(database_) : read_cursor(database_);
    check_on_chain(cursor, *final);
    if (std::exchange(height_, cursor.height) != cursor.height) keys_.reset();  // another writer
    if (!may_write) return {};
    if (cursor.height >= last) {
        database_.execute("ROLLBACK");
        return {};
    }
    CommitSummary written;
    const auto commit_last = std::min(last, base::Height{cursor.height.value + commit_blocks_});
    for (bool commits = false; !commits;) {
        const auto rows = take_rows(final, cursor.height.next(), commit_last, last);
        if (rows.parent != cursor.block)
            throw DatabaseError{"The block of the cursor is not the parent of the next one."};
        cursor = rows.last;
        commits = rows.ends_segment || cursor.height >= commit_last;
        written.changes_functions |= rows.changes_functions;
        database_.copy("COPY jotchain.blocks FROM STDIN;"
                       "COPY jotchain.transactions FROM STDIN;"
                       "COPY jotchain.versions FROM STDIN;" +
                           delete_records_sql(rows.changed) + "COPY jotchain.records FROM STDIN;" +
                           (commits ? move_cursor_sql(cursor) + "COMMIT" : ""),
                       std::array<std::string_view, 4>{rows.blocks, rows.transactions,
                                                       rows.versions, rows.records});
    }
    written.blocks = cursor.height.value - std::exchange(height_, cursor.height).value;
    return written;
}

BlockRows BlockWriter::take_rows(const chain::ValidBlockPtr& final, base::Height first,
                                 base::Height commit_last, base::Height last) {
    auto rows = next_rows_.valid() && next_first_ == first
                    ? next_rows_.get()
                    : read_block_rows(*final, first, commit_last);
    if (rows.last.height >= last) return rows;
    next_first_ = rows.last.height.next();
    if (rows.ends_segment || rows.last.height >= commit_last)
        commit_last = std::min(last, base::Height{rows.last.height.value + commit_blocks_});
    next_rows_ = std::async(std::launch::async, [final, from = next_first_, commit_last] {
        return read_block_rows(*final, from, commit_last);
    });
    return rows;
}

bool BlockWriter::has_block_of(const chain::ValidBlock& final, base::Height height) {
    return stored_block_id(database_, height) == final.id_at(height).hex();
}

void BlockWriter::check_on_chain(const Cursor& cursor, const chain::ValidBlock& final) {
    if (cursor.height.value < 0) return;
    if (cursor.network != final.network.hex())
        throw Mismatch{fmt::format("The database contains the network {}, but this node belongs to "
                                   "{}. Each network needs a database of its own.",
                                   cursor.network, final.network.hex())};
    // The node may be behind the database, for example with a new data directory.
    const auto compared = std::min(cursor.height, final.height());
    if (cursor.height == compared ? cursor.block == final.id_at(compared).hex()
                                  : has_block_of(final, compared))
        return;
    std::int64_t shared = 0;
    for (auto different = compared.value; different - shared > 1;) {
        const auto middle = shared + (different - shared) / 2;
        (has_block_of(final, {middle}) ? shared : different) = middle;
    }
    throw Mismatch{fmt::format(
        "The database has blocks up to {0}, but those above {1} are not in the chain of this node. "
        "Either the network has two final chains, or somebody has changed the database. Nothing "
        "was written. If this node has the right chain, run `jotchain replicate --to URL --rewind "
        "{1}`, and start the replication again.",
        cursor.height.value, shared)};
}

base::Height rewind(Connection& database, base::Height height) {
    const auto cursor = begin_and_lock_cursor(database);
    const auto block = stored_block_id(database, height);
    if (height > cursor.height || block.empty())
        throw Mismatch{fmt::format("The database has no block {}. Its last block is {}.",
                                   height.value, cursor.height.value)};
    database.execute(fmt::format(
        R"(DELETE FROM jotchain.blocks WHERE height > {0};
           DELETE FROM jotchain.transactions WHERE position >= {1};
           DELETE FROM jotchain.versions WHERE position >= {1};
           DELETE FROM jotchain.records AS r WHERE NOT EXISTS (
               SELECT FROM ({2}) AS latest
               WHERE latest.collection = r.collection AND latest.key = r.key
                 AND latest.value = r.value);
           INSERT INTO jotchain.records SELECT * FROM ({2}) AS latest WHERE value IS NOT NULL
               ON CONFLICT DO NOTHING;
           {3} COMMIT)",
        height.value, height.next().value * kPositionsPerBlock, kSelectLatestVersions,
        move_cursor_sql({cursor.network, height, block})));
    return cursor.height;
}

}  // namespace postgres
