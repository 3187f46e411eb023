// SPDX-License-Identifier: Apache-2.0
#include "postgres/private_writer.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <utility>

#include "contract/disclosure.hpp"
#include "postgres/quoting.hpp"
#include "postgres/schema.hpp"
#include "private_data/snapshot.hpp"

namespace postgres {

struct PrivateWriter::Changes {
    std::string added;                 // in the text format of COPY
    std::array<TextArray, 3> deleted;  // collections, keys and digests
};

namespace {

/// Two writers with different roles would delete the rows of each other.  So each marks its session
/// with an advisory lock, and looks for the marks of others.  Any user can take such a lock, so the
/// key is random, and only sessions that may write the table count.
bool become_only_writer(Connection& database) {
    constexpr const char* kTable = "'jotchain_private.record_values'::regclass::oid";
    const auto is_marked = database.query_text(
        fmt::format("SELECT pg_try_advisory_lock({}::int, floor(random() * 2e9)::int)", kTable));
    const auto others = database.query_text(fmt::format(
        R"(SELECT count(*) FROM pg_locks AS l JOIN pg_stat_activity AS a USING (pid)
           WHERE l.locktype = 'advisory' AND l.classid = {0} AND pid <> pg_backend_pid()
             AND a.datname = current_database()
             AND has_table_privilege(a.usesysid, {0}, 'INSERT'))",
        kTable));
    return is_marked == "t" && others == "0";
}

bool has_pending_vacuum(Connection& database) {
    return !database.query("SELECT 1 FROM jotchain_private.pending_vacuums LIMIT 1", 1).empty();
}

}  // namespace

PrivateWriter::PrivateWriter(Connection& database) : database_{database} {
    create_part(database_, SchemaPart::private_values);
    if (!become_only_writer(database_))
        throw DatabaseError{
            "Another `jotchain replicate --private` writes to this database. If it has lost its "
            "connection, the server ends its session within a minute."};
    needs_vacuum_ = has_pending_vacuum(database_);
}

void PrivateWriter::update(const engine::View& view) {
    const auto& final = *view.final;
    const auto& snapshot = *view.private_values;
    auto wallet = ledger::find_wallet_by_key(final.state, snapshot.key);
    const bool has_same_roles = ledger::reading_rights(wallet ? &*wallet : nullptr) ==
                                ledger::reading_rights(wallet_ ? &*wallet_ : nullptr);
    wallet_ = std::move(wallet);
    auto keys =
        height_ && has_same_roles ? find_changed_records(final) : find_all_records(final.state);
    if (final.height() != height_ || snapshot.count != value_count_ ||
        snapshot.is_current != was_current_)
        keys.merge(std::exchange(incomplete_, {}));
    height_ = final.height();
    value_count_ = snapshot.count;
    was_current_ = snapshot.is_current;

    constexpr std::size_t kCommitBytes = 4 << 20;
    Changes changes;
    for (const auto& key : keys) {
        compare(key, view, changes);
        if (changes.added.size() > kCommitBytes) write(std::exchange(changes, {}));
    }
    write(changes);
}

PrivateWriter::Keys PrivateWriter::find_all_records(const ledger::State& state) {
    Keys keys;
    written_.clear();
    database_.for_each_row("SELECT collection, key, digest FROM jotchain_private.record_values", 3,
                           [&](auto row) {
                               ledger::RecordKey key{std::string{row[0]}, std::string{row[1]}};
                               written_[key].emplace(row[2]);
                               keys.insert(std::move(key));
                           });
    if (!wallet_) return keys;
    for (const auto& name : ledger::readable_collections(*wallet_)) {
        state.for_each_from({name, ""}, [&](auto collection, auto key, auto text) {
            if (collection != name) return false;
            if (!contract::find_digests(text).empty()) keys.insert({name, std::string{key}});
            return true;
        });
    }
    return keys;
}

PrivateWriter::Keys PrivateWriter::find_changed_records(const chain::ValidBlock& final) const {
    Keys keys;
    for (auto height = height_->next(); height <= final.height(); height = height.next()) {
        const auto block = final.block_at(height);
        for (const auto& receipt : block.receipts)
            for (const auto& [key, text] : receipt.changes)
                if (written_.contains(key) || (text && !contract::find_digests(*text).empty()))
                    keys.insert(key);
    }
    return keys;
}

void PrivateWriter::compare(const ledger::RecordKey& key, const engine::View& view,
                            Changes& changes) {
    const auto& final = *view.final;
    const auto& snapshot = *view.private_values;
    std::set<std::string> before;
    if (auto old = written_.extract(key)) before = std::move(old.mapped());
    std::set<std::string> after;
    const bool may_read = wallet_ && (ledger::may_read(*wallet_, key.collection) ||
                                      ledger::may_read_own(*wallet_, key.collection));
    const auto text = may_read ? final.state.get(key).value_or("") : std::string_view{};
    for (const auto found : contract::find_digests(text)) {
        const std::string digest{found};
        // A record that has only a copy of the digest has no right to the value.
        const auto id = final.digests.find_id(key, digest);
        if (!id || after.contains(digest)) continue;
        if (!ledger::may_read(*wallet_, *final.digests.find(*id))) continue;
        if (!before.contains(digest)) {
            const auto stored =
                snapshot.is_current ? snapshot.values.read_disclosure(*id) : std::nullopt;
            if (!stored) {
                incomplete_.insert(key);
                continue;
            }
            for (const auto* column : {&key.collection, &key.key, &digest}) {
                append_copy_text(changes.added, *column);
                changes.added += '\t';
            }
            const auto disclosure = contract::parse_disclosure(*stored);
            append_copy_text(changes.added, base::write_json(disclosure->value));
            changes.added += '\n';
        }
        after.insert(digest);
    }
    for (const auto& digest : before) {
        if (after.contains(digest)) continue;
        changes.deleted[0].add(key.collection);
        changes.deleted[1].add(key.key);
        changes.deleted[2].add(digest);
    }
    if (!after.empty()) written_.emplace(key, std::move(after));
}

/// Values travel only as the data of COPY, because the server can log the text of statements.
void PrivateWriter::write(const Changes& changes) {
    const auto& [collections, keys, digests] = changes.deleted;
    if (keys.is_empty() && changes.added.empty()) return;
    std::string sql = "COPY jotchain_private.record_values FROM STDIN;";
    if (!keys.is_empty()) {
        sql += fmt::format(
            "DELETE FROM jotchain_private.record_values AS p USING unnest({}, {}, {}) AS d (c, k, "
            "g) WHERE p.collection = d.c AND p.key = d.k AND p.digest = d.g;"
            "INSERT INTO jotchain_private.pending_vacuums VALUES (clock_timestamp())",
            collections.sql(), keys.sql(), digests.sql());
        needs_vacuum_ = true;
    }
    database_.copy(sql, std::array<std::string_view, 1>{changes.added});
}

bool PrivateWriter::vacuum() {
    using std::chrono::steady_clock;
    const auto start = steady_clock::now();
    if (!needs_vacuum_ || start < next_vacuum_) return true;
    database_.execute("SET lock_timeout = '500ms'");
    try {
        database_.execute("VACUUM (FULL, ANALYZE) jotchain_private.record_values");
        // VACUUM copies deleted rows that an open transaction can still see.  It sets relfrozenxid
        // to the oldest such transaction, so the deletions before that one are complete.
        database_.execute("DELETE FROM jotchain_private.pending_vacuums WHERE age(xmin) > (SELECT "
                          "age(relfrozenxid) FROM pg_class WHERE oid = "
                          "'jotchain_private.record_values'::regclass)");
    } catch (const DatabaseError& error) {
        if (error.state() != kLockNotAvailable) throw;
    }
    database_.execute("RESET lock_timeout");
    needs_vacuum_ = has_pending_vacuum(database_);
    // The table is locked for at most a tenth of the time, however many values are deleted.
    const auto end = steady_clock::now();
    next_vacuum_ =
        end + std::max<steady_clock::duration>(9 * (end - start), std::chrono::seconds{1});
    return !needs_vacuum_;
}

}  // namespace postgres
