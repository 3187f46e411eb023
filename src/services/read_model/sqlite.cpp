// SPDX-License-Identifier: Apache-2.0
#include "read_model/sqlite.hpp"

#include <fcntl.h>
#include <sqlite3.h>

#include <ctime>
#include <filesystem>

#include "os/file.hpp"
#include "read_model/page_checksums.hpp"

namespace read_model {

namespace {

constexpr int kBusyTimeoutMs = 2'000;

void check(int code, sqlite3* handle) {
    switch (code) {
        case SQLITE_OK:
        case SQLITE_ROW:
        case SQLITE_DONE: return;
        case SQLITE_ERROR:       // a table is missing
        case SQLITE_CONSTRAINT:  // there are rows that the writer has not written
        case SQLITE_CORRUPT:
        case SQLITE_NOTADB: throw DamagedFile{sqlite3_errmsg(handle)};
        case SQLITE_INTERRUPT: throw TimeExceeded{sqlite3_errmsg(handle)};
        default: throw std::runtime_error{sqlite3_errmsg(handle)};
    }
}

std::chrono::nanoseconds thread_time() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return std::chrono::seconds{time.tv_sec} + std::chrono::nanoseconds{time.tv_nsec};
}

}  // namespace

// A statement that is not reset keeps its snapshot, and the write-ahead log would grow.  Its
// parameters could be private search terms, which must not outlast an erasure.
Rows::~Rows() {
    sqlite3_reset(statement_);
    sqlite3_clear_bindings(statement_);
}

bool Rows::next() {
    const int code = sqlite3_step(statement_);
    check(code, sqlite3_db_handle(statement_));
    return code == SQLITE_ROW;
}

std::int64_t Rows::integer(int column) const { return sqlite3_column_int64(statement_, column); }

std::string_view Rows::view(int column) const {
    const auto* bytes = static_cast<const char*>(sqlite3_column_blob(statement_, column));
    return {bytes, static_cast<std::size_t>(sqlite3_column_bytes(statement_, column))};
}

std::optional<std::string> Rows::optional_text(int column) const {
    if (sqlite3_column_type(statement_, column) == SQLITE_NULL) return std::nullopt;
    return text(column);
}

void Database::Close::operator()(sqlite3* database) const { sqlite3_close_v2(database); }
void Database::Close::operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }

Database::Database(const std::string& path, Mode mode) {
    // These statistics would make all threads share one lock for each allocation.
    [[maybe_unused]] static const int kConfigured = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    const int flags =
        mode == Mode::read ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE;
    sqlite3* opened = nullptr;
    const int code =
        sqlite3_open_v2(path.c_str(), &opened, flags | SQLITE_OPEN_NOMUTEX, vfs_with_checksums());
    handle_.reset(opened);
    check(code, opened);
    sqlite3_busy_timeout(opened, kBusyTimeoutMs);
    if (mode == Mode::read) return;
    execute(("PRAGMA page_size = " + std::to_string(kSqlitePageBytes)).c_str());
    int reserved = kPageChecksumBytes;
    sqlite3_file_control(opened, "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved);
}

void Database::execute(const char* sql) {
    check(sqlite3_exec(handle(), sql, nullptr, nullptr, nullptr), handle());
}

Rows Database::query(const char* sql, std::initializer_list<SqlValue> values) {
    auto& prepared = statements_[sql];
    auto* statement = prepared.get();
    if (statement == nullptr) {
        check(sqlite3_prepare_v2(handle(), sql, -1, &statement, nullptr), handle());
        prepared.reset(statement);
    }
    for (int index = 1; const auto& value : values) {
        if (const auto* number = std::get_if<std::int64_t>(&value))
            sqlite3_bind_int64(statement, index, *number);
        else if (const auto* text = std::get_if<std::string_view>(&value))
            sqlite3_bind_text(statement, index, text->empty() ? "" : text->data(),
                              static_cast<int>(text->size()), SQLITE_TRANSIENT);
        else
            sqlite3_bind_null(statement, index);
        ++index;
    }
    return Rows{statement};
}

void Database::run(const char* sql, std::initializer_list<SqlValue> values) {
    query(sql, values).next();
}

std::optional<std::int64_t> Database::find_integer(const char* sql,
                                                   std::initializer_list<SqlValue> values) {
    auto row = query(sql, values);
    return row.next() ? std::optional{row.integer(0)} : std::nullopt;
}

void Database::limit_time(std::chrono::milliseconds time) {
    constexpr int kInstructionsBetweenChecks = 10'000;
    deadline_ = thread_time() + time;
    const auto is_late = [](void* self) {
        return thread_time() > static_cast<Database*>(self)->deadline_ ? 1 : 0;
    };
    sqlite3_progress_handler(handle(), kInstructionsBetweenChecks, is_late, this);
}

bool Database::end_use() {
    sqlite3_progress_handler(handle(), 0, nullptr, nullptr);
    return sqlite3_get_autocommit(handle()) != 0 ||
           sqlite3_exec(handle(), "ROLLBACK", nullptr, nullptr, nullptr) == SQLITE_OK;
}

void Database::truncate_log() {
    sqlite3_busy_timeout(handle(), 0);
    const int code =
        sqlite3_wal_checkpoint_v2(handle(), "main", SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr);
    sqlite3_busy_timeout(handle(), kBusyTimeoutMs);
    if (code != SQLITE_BUSY && code != SQLITE_FULL) check(code, handle());
}

void Database::reserve_log(std::uint64_t bytes) {
    // https://www.sqlite.org/walformat.html
    constexpr int kIndexPartBytes = 32'768;
    constexpr std::uint64_t kPagesPerIndexPart = 4'062;
    const char* path = sqlite3_filename_wal(sqlite3_db_filename(handle(), "main"));
    std::error_code is_missing;
    const auto size = std::filesystem::file_size(path, is_missing) + bytes;
    // SQLite has no lock on the log, which closing this descriptor would release.
    if (is_missing || !os::File{path, O_WRONLY}.reserve(size)) return;
    // The index of the log needs space too.  SQLite writes each part when it first maps it.
    sqlite3_file* file = nullptr;
    sqlite3_file_control(handle(), "main", SQLITE_FCNTL_FILE_POINTER, static_cast<void*>(&file));
    volatile void* part = nullptr;
    file->pMethods->xShmMap(file, static_cast<int>(size / kSqlitePageBytes / kPagesPerIndexPart),
                            kIndexPartBytes, 1, &part);
}

bool Database::has_moved() const {
    int moved = 0;
    sqlite3_file_control(handle(), "main", SQLITE_FCNTL_HAS_MOVED, &moved);
    return moved != 0;
}

}  // namespace read_model
