// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <stdexcept>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

struct pg_conn;

namespace postgres {

/// The server cannot be reached, or has refused a statement.  Another attempt may succeed.  The
/// message contains neither the password nor the rows that were sent.
class DatabaseError : public std::runtime_error {
  public:
    explicit DatabaseError(const std::string& message, std::string state = {})
        : runtime_error{message}, state_{std::move(state)} {}
    /// The SQLSTATE, or an empty text if the error is not an answer of the server.
    [[nodiscard]] const std::string& state() const { return state_; }

  private:
    std::string state_;
};
inline constexpr const char* kUndefinedTable = "42P01";
inline constexpr const char* kLockNotAvailable = "55P03";

/// The database does not fit the chain or this program.  Another attempt cannot
/// succeed.  The message tells the operator what to do.
class Mismatch : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

/// Returns true for a connection string of libpq that is safe to use.  If a special character in a
/// password is not encoded, libpq takes the rest for the host or the database, and would show it in
/// its messages.
bool is_valid_url(const std::string& url);

/// Throws DatabaseError if the text is not a number.
std::int64_t parse_integer(std::string_view text);

/// NULL is an empty text.
using Rows = std::vector<std::vector<std::string>>;

/// A connection to PostgreSQL, for one thread.  All functions throw DatabaseError.  After an error
/// without a SQLSTATE, the object must be destroyed, which rolls its transaction back.
///
/// `sql` may consist of several statements.  They form one transaction, unless one is open.
class Connection {
  public:
    /// Of several hosts in the URL, `write` chooses the first one that is not read-only.
    enum class Access { read, write };
    /// A request to `stop` ends any wait for the server, except that of this constructor.
    /// Requires: the URL is valid.
    Connection(const std::string& url, Access access, std::stop_token stop = {});

    /// Throws Mismatch if others could read the connection: it leaves the machine without
    /// encryption, and the user has not asked for that with `sslmode=disable`.
    void require_protection() const;

    void execute(const std::string& sql);
    /// Ignores a refusal by the server.  For settings that other databases may lack.
    void execute_if_supported(const std::string& sql);
    /// The n-th statement `COPY … FROM STDIN` gets the n-th text as its rows.
    void copy(const std::string& sql, std::span<const std::string_view> texts);
    /// Each row has this number of columns.  For results that fit into the memory.
    Rows query(const std::string& sql, std::size_t columns);
    /// Returns the only column of the first row, or an empty text.
    std::string query_text(const std::string& sql);

    using RowVisitor = std::function<void(std::span<const std::string_view>)>;
    /// Keeps only one row in memory at a time.
    void for_each_row(const std::string& sql, std::size_t columns, const RowVisitor& visit);

  private:
    void run(const std::string& sql, std::span<const std::string_view> copy_texts,
             std::size_t columns, const RowVisitor& visit);
    void send_copy_text(std::string_view text);
    void flush();
    /// Waits for these events of the socket, and reads what has arrived.
    void wait(short events);
    [[noreturn]] void fail() const;

    std::unique_ptr<pg_conn, void (*)(pg_conn*)> connection_;
    std::stop_token stop_;
};

}  // namespace postgres
