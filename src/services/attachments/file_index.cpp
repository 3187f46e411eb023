// SPDX-License-Identifier: Apache-2.0
#include "attachments/file_index.hpp"

#include <utility>

namespace attachments {

namespace {

using read_model::SqlValue;

constexpr std::int64_t kIndexVersion = 1;

// `id` is the torrent of a file.  The other columns are the members of FileRow, in their order.
// 9223372036854775807 is kNever.
constexpr const char* kIndexSchema = R"(
BEGIN;
PRAGMA user_version = 1;
CREATE TABLE settings (name TEXT PRIMARY KEY, value TEXT) WITHOUT ROWID;
CREATE TABLE stores (wallet TEXT PRIMARY KEY, store TEXT) WITHOUT ROWID;
CREATE TABLE files (id TEXT UNIQUE, root TEXT, bytes INT, is_stored INT, was_stored INT,
    is_wanted INT, is_named INT, is_public INT, is_erased INT, uploader TEXT, expires INT,
    keeper TEXT, confirmed INT, checked INT, kind INT, since INT, due INT);
CREATE INDEX files_by_root ON files (root, is_stored, confirmed);
CREATE INDEX files_by_due ON files (kind, due);
CREATE INDEX files_by_age ON files (kind, since);
CREATE INDEX files_by_keeper ON files (keeper) WHERE keeper != '';
CREATE INDEX files_by_check ON files (checked) WHERE is_stored;
CREATE INDEX files_by_expiry ON files (expires) WHERE expires < 9223372036854775807;
CREATE INDEX files_by_uploader ON files (uploader, bytes) WHERE kind = 0;
CREATE TABLE totals (kind INTEGER PRIMARY KEY, files INT DEFAULT 0, bytes INT DEFAULT 0);
INSERT INTO totals (kind) VALUES (0), (1), (2), (3), (4), (5), (6), (7);
CREATE TRIGGER file_added AFTER INSERT ON files BEGIN
    UPDATE totals SET files = files + 1, bytes = bytes + new.bytes WHERE kind = new.kind; END;
CREATE TRIGGER file_removed AFTER DELETE ON files BEGIN
    UPDATE totals SET files = files - 1, bytes = bytes - old.bytes WHERE kind = old.kind; END;
CREATE TABLE secrets (file TEXT, id TEXT, digest TEXT, due INT, PRIMARY KEY (file, id))
    WITHOUT ROWID;
CREATE INDEX secrets_by_digest ON secrets (digest);
CREATE INDEX secrets_by_due ON secrets (due);
COMMIT;)";

SqlValue sql_flag(bool flag) { return std::int64_t{flag ? 1 : 0}; }
SqlValue sql_kind(FileKind kind) { return std::int64_t{std::to_underlying(kind)}; }

base::Hash hash_in(const read_model::Rows& row, int column) {
    const auto hash = base::hash_from_bytes(row.view(column));
    if (!hash) throw read_model::DamagedFile{"a hash has the wrong length"};
    return *hash;
}

FileRow read_file_row(const read_model::Rows& row) {
    const auto flag = [&row](int column) { return row.integer(column) != 0; };
    return {.file = {hash_in(row, 1), row.integer(2)},
            .is_stored = flag(3),
            .was_stored = flag(4),
            .is_wanted = flag(5),
            .is_named = flag(6),
            .is_public = flag(7),
            .is_erased = flag(8),
            .uploader = row.text(9),
            .expires = row.integer(10),
            .keeper = row.text(11),
            .confirmed = row.integer(12),
            .checked = row.integer(13),
            .kind = static_cast<FileKind>(row.integer(14)),
            .since = row.integer(15),
            .due = row.integer(16)};
}

}  // namespace

void FileIndex::open(const std::string& path) {
    auto& opened = database_.emplace(path, read_model::Database::Mode::write);
    opened.execute("PRAGMA locking_mode = EXCLUSIVE;"
                   "PRAGMA journal_mode = WAL;"
                   "PRAGMA synchronous = NORMAL;"
                   "PRAGMA secure_delete = OFF;"        // the file has no private values
                   "PRAGMA recursive_triggers = ON;");  // so that REPLACE keeps the totals
    const auto version = opened.find_integer("PRAGMA user_version");
    if (version == 0)
        opened.execute(kIndexSchema);
    else if (version != kIndexVersion)
        throw read_model::DamagedFile{"another version of jotchain has written it"};
}

read_model::Database& FileIndex::database() {
    if (!database_) throw std::runtime_error{"the index is closed"};
    return *database_;
}

std::string FileIndex::setting(std::string_view name) {
    auto row = database().query("SELECT value FROM settings WHERE name = ?", {name});
    return row.next() ? row.text(0) : "";
}

void FileIndex::set(std::string_view name, std::string_view value) {
    database().run("REPLACE INTO settings VALUES (?, ?)", {name, value});
}

FileIndex::Files FileIndex::list(const char* sql, std::initializer_list<SqlValue> values) {
    Files files;
    for (auto row = database().query(sql, values); row.next();) files.push_back(read_file_row(row));
    return files;
}

std::optional<FileRow> FileIndex::first(const char* sql, std::initializer_list<SqlValue> values) {
    auto row = database().query(sql, values);
    return row.next() ? std::optional{read_file_row(row)} : std::nullopt;
}

std::optional<FileRow> FileIndex::find(const base::TorrentId& id) {
    return first("SELECT * FROM files WHERE id = ?", {base::view(id.hash)});
}

std::optional<FileRow> FileIndex::find_by_short_hash(std::string_view hash) {
    return first("SELECT * FROM files WHERE id BETWEEN ? AND ?",
                 {hash, std::string{hash} + std::string(sizeof(base::Hash), '\xff')});
}

FileIndex::Files FileIndex::find_by_root(const base::Hash& root) {
    return list(
        "SELECT * FROM files WHERE root = ? ORDER BY is_stored DESC, confirmed DESC LIMIT 8",
        {base::view(root)});
}

void FileIndex::put(FileRow& row, std::int64_t now) {
    settle(row, now);
    const auto id = row.file.torrent();
    database().run("REPLACE INTO files VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                   {base::view(id.hash), base::view(row.file.root), row.file.bytes,
                    sql_flag(row.is_stored), sql_flag(row.was_stored), sql_flag(row.is_wanted),
                    sql_flag(row.is_named), sql_flag(row.is_public), sql_flag(row.is_erased),
                    row.uploader, row.expires, row.keeper, row.confirmed, row.checked,
                    sql_kind(row.kind), row.since, row.due});
}

void FileIndex::erase(const FileId& file) {
    database().run("DELETE FROM files WHERE id = ?", {base::view(file.torrent().hash)});
}

FileIndex::Files FileIndex::list_due(FileKind kind, std::int64_t now) {
    return list("SELECT * FROM files WHERE kind = ? AND due <= ? ORDER BY due LIMIT 128",
                {sql_kind(kind), now});
}

FileIndex::Files FileIndex::list_expired(std::int64_t now) {
    return list(
        "SELECT * FROM files WHERE expires < 9223372036854775807 AND expires <= ? LIMIT 128",
        {now});
}

std::optional<FileRow> FileIndex::find_oldest(FileKind kind) {
    return first("SELECT * FROM files WHERE kind = ? ORDER BY since", {sql_kind(kind)});
}

std::optional<FileRow> FileIndex::find_longest_unchecked() {
    return first("SELECT * FROM files WHERE is_stored ORDER BY checked", {});
}

std::array<FileIndex::Total, kFileKinds> FileIndex::totals() {
    std::array<Total, kFileKinds> all;
    for (auto row = database().query("SELECT * FROM totals"); row.next();)
        all.at(static_cast<std::size_t>(row.integer(0))) = {row.integer(1), row.integer(2)};
    return all;
}

FileIndex::Total FileIndex::unclaimed_of(const std::string& uploader) {
    auto row = database().query(
        "SELECT count(*), sum(bytes) FROM files WHERE kind = 0 AND uploader = ?", {uploader});
    row.next();
    return {row.integer(0), row.integer(1)};
}

void FileIndex::review_incomplete() {
    database().run(
        "UPDATE files SET due = 0 WHERE kind IN (?, ?, ?) AND due > 0",
        {sql_kind(FileKind::only_here), sql_kind(FileKind::missing), sql_kind(FileKind::damaged)});
}

void FileIndex::forget_keeper(const std::string& keeper) {
    database().run(
        "UPDATE files SET keeper = '', confirmed = 0, due = 0 WHERE keeper != '' AND keeper = ?",
        {keeper});
}

void FileIndex::forget_blocks(std::int64_t expires) {
    database().run("DELETE FROM secrets");
    database().run(
        "UPDATE files SET expires = ? WHERE is_named AND NOT is_public AND NOT is_erased",
        {expires});
    database().run(
        "UPDATE files SET is_wanted = uploader != '', keeper = '', confirmed = 0, due = 0");
}

void FileIndex::add_secret(const Secret& secret, std::string_view digest) {
    database().run("REPLACE INTO secrets VALUES (?, ?, ?, 0)",
                   {base::view(secret.file.hash), base::view(secret.id.hash), digest});
}

void FileIndex::note_removal(std::string_view digest) {
    database().run("UPDATE secrets SET due = 0 WHERE digest = ?", {digest});
}

std::vector<FileIndex::Secret> FileIndex::list_due_secrets(std::int64_t now) {
    std::vector<Secret> secrets;
    for (auto row =
             database().query("SELECT id, file FROM secrets WHERE due <= ? LIMIT 256", {now});
         row.next();)
        secrets.push_back({{hash_in(row, 0)}, {hash_in(row, 1)}});
    return secrets;
}

void FileIndex::postpone(const Secret& secret, std::int64_t due) {
    database().run("UPDATE secrets SET due = ? WHERE file = ? AND id = ?",
                   {due, base::view(secret.file.hash), base::view(secret.id.hash)});
}

bool FileIndex::erase_secret(const Secret& secret) {
    const auto file = base::view(secret.file.hash);
    database().run("DELETE FROM secrets WHERE file = ? AND id = ?",
                   {file, base::view(secret.id.hash)});
    return !database().find_integer("SELECT 1 FROM secrets WHERE file = ?", {file});
}

std::vector<std::pair<std::string, std::string>> FileIndex::list_stores() {
    std::vector<std::pair<std::string, std::string>> stores;
    for (auto row = database().query("SELECT * FROM stores"); row.next();)
        stores.emplace_back(row.text(0), row.text(1));
    return stores;
}

void FileIndex::set_store(const std::string& wallet, const std::string& store) {
    database().run("DELETE FROM stores WHERE wallet = ?", {wallet});
    if (!store.empty()) database().run("INSERT INTO stores VALUES (?, ?)", {wallet, store});
}

}  // namespace attachments
