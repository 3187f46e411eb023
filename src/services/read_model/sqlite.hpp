// SPDX-License-Identifier: Apache-2.0
// The part of SQLite that the read model uses.
#pragma once
#include <chrono>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <variant>

struct sqlite3;
struct sqlite3_stmt;

namespace read_model {

/// The file must be made again.  Other failures, such as a full disk, are std::runtime_error.
struct DamagedFile : std::runtime_error {
    using runtime_error::runtime_error;
};
/// See Database::limit_time.
struct TimeExceeded : std::runtime_error {
    using runtime_error::runtime_error;
};

/// A parameter of a statement.  The default is NULL.
using SqlValue = std::variant<std::monostate, std::int64_t, std::string_view>;

/// The result of a statement.  It must be destroyed before the same statement runs again.
class Rows {
  public:
    explicit Rows(sqlite3_stmt* statement) : statement_{statement} {}
    ~Rows();
    Rows(Rows&&) = delete;

    /// Goes to the next row.  Returns false if there is none.
    bool next();
    [[nodiscard]] std::int64_t integer(int column) const;
    /// Valid until `next`.  NULL is the empty text.
    [[nodiscard]] std::string_view view(int column) const;
    [[nodiscard]] std::string text(int column) const { return std::string{view(column)}; }
    [[nodiscard]] std::optional<std::string> optional_text(int column) const;

  private:
    sqlite3_stmt* statement_;
};

/// A connection.  Only one thread may use it.  An open transaction is rolled back at its end.
class Database {
  public:
    enum class Mode { read, write };
    Database(const std::string& path, Mode mode);
    Database(Database&&) = delete;

    /// Runs several statements without parameters.
    void execute(const char* sql);
    /// Requires: `sql` is a string literal.  It is prepared only once.
    [[nodiscard]] Rows query(const char* sql, std::initializer_list<SqlValue> values = {});
    void run(const char* sql, std::initializer_list<SqlValue> values = {});
    /// Returns the first column of the first row, if there is one.
    std::optional<std::int64_t> find_integer(const char* sql,
                                             std::initializer_list<SqlValue> values = {});

    /// Statements throw TimeExceeded when this thread has used so much more processor time.
    void limit_time(std::chrono::milliseconds time);
    /// Ends the transaction and the limit of time.  Returns false if the connection is unusable.
    [[nodiscard]] bool end_use();
    /// Moves the write-ahead log into the file, as far as readers and the free space allow now.
    void truncate_log();
    /// Lets the write-ahead log grow by this much on a full disk, if the disk has the space now.
    void reserve_log(std::uint64_t bytes);
    /// Returns true if the file was deleted or replaced since it was opened.
    [[nodiscard]] bool has_moved() const;
    [[nodiscard]] sqlite3* handle() const { return handle_.get(); }

  private:
    struct Close {
        void operator()(sqlite3* database) const;
        void operator()(sqlite3_stmt* statement) const;
    };
    std::chrono::nanoseconds deadline_{};
    std::unique_ptr<sqlite3, Close> handle_;
    std::map<const char*, std::unique_ptr<sqlite3_stmt, Close>> statements_;
};

}  // namespace read_model
