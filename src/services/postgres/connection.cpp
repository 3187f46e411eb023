// SPDX-License-Identifier: Apache-2.0
#include "postgres/connection.hpp"

#include <fmt/core.h>
#include <libpq-fe.h>
#include <poll.h>

#include <charconv>
#include <optional>

namespace postgres {

namespace {

using ResultPtr = std::unique_ptr<PGresult, void (*)(PGresult*)>;

/// The messages of libpq have several lines.
std::string as_one_line(std::string_view message) {
    std::string line;
    for (const char c : message) {
        const bool is_blank = static_cast<unsigned char>(c) <= ' ';
        if (!is_blank || (!line.empty() && line.back() != ' ')) line += is_blank ? ' ' : c;
    }
    if (line.ends_with(' ')) line.pop_back();
    return line;
}

/// Leaves out the detail and the context, which can quote a row with a private value.
DatabaseError error_of(const PGresult* result) {
    const char* message = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
    const char* state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    return DatabaseError{"PostgreSQL: " +
                             as_one_line(message ? message : "the connection was lost"),
                         state ? state : ""};
}

// Both ends give up a connection whose packets are lost for 30 s.  Keepalives find such a loss only
// on an idle connection, and the user timeout only while sent data is not acknowledged.
constexpr const char* kKeepaliveIdleSeconds = "10";
constexpr const char* kKeepaliveIntervalSeconds = "5";
constexpr const char* kKeepaliveCount = "4";
constexpr const char* kUserTimeoutMs = "30000";

PGconn* open_connection(const std::string& url, Connection::Access access) {
    const std::pair<const char*, const char*> settings[]{
        {"fallback_application_name", "jotchain"},
        {"connect_timeout", "10"},
        {"keepalives_idle", kKeepaliveIdleSeconds},
        {"keepalives_interval", kKeepaliveIntervalSeconds},
        {"keepalives_count", kKeepaliveCount},
        {"tcp_user_timeout", kUserTimeoutMs},
        {"target_session_attrs", access == Connection::Access::write ? "read-write" : nullptr},
        {"dbname", url.c_str()},  // the URL overrides the settings before it
        {"client_encoding", "UTF8"},
        {nullptr, nullptr}};
    std::vector<const char*> keywords;
    std::vector<const char*> values;
    for (const auto& [keyword, value] : settings) {
        keywords.push_back(keyword);
        values.push_back(value);
    }
    return PQconnectdbParams(keywords.data(), values.data(), 1);
}

/// Without these settings, the session of a lost connection keeps its locks for two hours.  A value
/// from the URL, or one that was set for the user or the database, stays.
std::string server_timeouts_sql() {
    return fmt::format(
        R"(SELECT set_config(name, value, false) FROM pg_settings JOIN (VALUES
               ('tcp_keepalives_idle', '{}'), ('tcp_keepalives_interval', '{}'),
               ('tcp_keepalives_count', '{}'), ('tcp_user_timeout', '{}')) AS ours (name, value)
           USING (name) WHERE source NOT IN ('client', 'user', 'database', 'database user'))",
        kKeepaliveIdleSeconds, kKeepaliveIntervalSeconds, kKeepaliveCount, kUserTimeoutMs);
}

void visit_rows(const PGresult* result, std::size_t columns, const Connection::RowVisitor& visit) {
    if (PQnfields(result) != static_cast<int>(columns))
        throw DatabaseError{"PostgreSQL has answered with a wrong number of columns."};
    std::vector<std::string_view> row(columns);
    for (int number = 0; number < PQntuples(result); ++number) {
        for (int column = 0; auto& text : row) {
            text = {PQgetvalue(result, number, column),
                    static_cast<std::size_t>(PQgetlength(result, number, column))};
            ++column;
        }
        visit(row);
    }
}

}  // namespace

bool is_valid_url(const std::string& url) {
    const std::unique_ptr<PQconninfoOption, void (*)(PQconninfoOption*)> options{
        PQconninfoParse(url.c_str(), nullptr), PQconninfoFree};
    if (options == nullptr || url.empty()) return false;
    for (const auto* option = options.get(); option->keyword != nullptr; ++option) {
        if (option->val == nullptr) continue;
        const std::string_view name{option->keyword};
        const std::string_view value{option->val};
        const bool is_socket = name == "host" && value.starts_with('/');
        if ((name == "host" || name == "dbname") && !is_socket && value.contains('@')) return false;
        if (name == "port" && value.find_first_not_of("0123456789,") != std::string_view::npos)
            return false;
    }
    return true;
}

std::int64_t parse_integer(std::string_view text) {
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{} || end != text.data() + text.size())
        throw DatabaseError{"PostgreSQL has answered with something else than a number."};
    return number;
}

Connection::Connection(const std::string& url, Access access, std::stop_token stop)
    : connection_{open_connection(url, access), PQfinish}, stop_{std::move(stop)} {
    auto* connection = connection_.get();
    if (PQstatus(connection) != CONNECTION_OK)  // the message has a line for each host
        throw DatabaseError{"PostgreSQL: " + as_one_line(PQerrorMessage(connection))};
    if (PQsetnonblocking(connection, 1) != 0) fail();
    PQsetNoticeProcessor(connection, [](void*, const char*) {}, nullptr);
    const char* encoding = PQparameterStatus(connection, "server_encoding");
    if (encoding == nullptr || std::string_view{encoding} != "UTF8")
        throw Mismatch{"The encoding of the database is not UTF8, so it cannot store all records. "
                       "Create one with `createdb --encoding UTF8 --template template0`."};
    // Other users could otherwise define operators that run with our rights, or hide rows from us.
    execute("SET search_path = pg_catalog, pg_temp; SET row_security = off");
    execute_if_supported(server_timeouts_sql());
}

void Connection::require_protection() const {
    auto* connection = connection_.get();
    const std::string_view address = PQhostaddr(connection);  // empty for a local socket
    if (address.empty() || address.starts_with("127.") || address == "::1" ||
        PQsslInUse(connection) != 0 || PQgssEncInUse(connection) != 0)
        return;
    const std::unique_ptr<PQconninfoOption, void (*)(PQconninfoOption*)> options{
        PQconninfo(connection), PQconninfoFree};
    for (const auto* option = options.get(); option && option->keyword != nullptr; ++option)
        if (std::string_view{option->keyword} == "sslmode" && option->val != nullptr &&
            std::string_view{option->val} == "disable")
            return;
    throw Mismatch{"The connection to PostgreSQL has no TLS, so others could read the records on "
                   "their way. Switch TLS on at the server. If the way is protected, as in a VPN, "
                   "add sslmode=disable to the URL."};
}

void Connection::execute_if_supported(const std::string& sql) {
    try {
        execute(sql);
    } catch (const DatabaseError& error) {
        if (error.state().empty()) throw;
    }
}

void Connection::execute(const std::string& sql) { run(sql, {}, 0, nullptr); }

void Connection::copy(const std::string& sql, std::span<const std::string_view> texts) {
    run(sql, texts, 0, nullptr);
}

Rows Connection::query(const std::string& sql, std::size_t columns) {
    constexpr std::size_t kRowsMax = 10'000;
    Rows rows;
    for_each_row(sql, columns, [&](auto row) {
        if (rows.size() == kRowsMax)
            throw DatabaseError{"PostgreSQL has answered with too many rows."};
        rows.emplace_back(row.begin(), row.end());
    });
    return rows;
}

std::string Connection::query_text(const std::string& sql) {
    const auto rows = query(sql, 1);
    return rows.empty() ? std::string{} : rows[0][0];
}

void Connection::for_each_row(const std::string& sql, std::size_t columns,
                              const RowVisitor& visit) {
    run(sql, {}, columns, visit);
}

void Connection::run(const std::string& sql, std::span<const std::string_view> copy_texts,
                     std::size_t columns, const RowVisitor& visit) {
    auto* connection = connection_.get();
    if (PQsendQuery(connection, sql.c_str()) == 0) fail();
    if (visit) PQsetSingleRowMode(connection);
    flush();
    std::optional<DatabaseError> error;
    try {
        for (;;) {
            while (PQisBusy(connection) != 0) wait(POLLIN);
            const ResultPtr result{PQgetResult(connection), PQclear};
            if (result == nullptr) break;
            const auto status = PQresultStatus(result.get());
            if (status == PGRES_COPY_IN && !copy_texts.empty()) {
                send_copy_text(copy_texts.front());
                copy_texts = copy_texts.subspan(1);
            } else if (status == PGRES_SINGLE_TUPLE || status == PGRES_TUPLES_OK) {
                if (visit) visit_rows(result.get(), columns, visit);
            } else if (status == PGRES_FATAL_ERROR) {
                if (!error) error = error_of(result.get());
            } else if (status != PGRES_COMMAND_OK) {
                throw DatabaseError{"PostgreSQL has sent an unexpected answer."};
            }
        }
    } catch (const DatabaseError&) {
        // A server that closes the connection says why before.
        if (error) throw DatabaseError{error->what()};
        throw;
    }
    if (error) throw *error;
}

void Connection::send_copy_text(std::string_view text) {
    constexpr std::size_t kMessageBytes = 64 * 1024;
    auto* connection = connection_.get();
    while (!text.empty()) {
        const auto part = text.substr(0, kMessageBytes);
        if (PQputCopyData(connection, part.data(), static_cast<int>(part.size())) != 1) fail();
        flush();
        text.remove_prefix(part.size());
    }
    if (PQputCopyEnd(connection, nullptr) != 1) fail();
    flush();
}

void Connection::flush() {
    for (int result = 0; (result = PQflush(connection_.get())) != 0; wait(POLLIN | POLLOUT))
        if (result < 0) fail();
}

void Connection::wait(short events) {
    constexpr int kTimeoutMs = 100;  // after which the request to stop is checked again
    pollfd socket{PQsocket(connection_.get()), events, 0};
    if (socket.fd < 0) fail();
    do {
        if (stop_.stop_requested()) throw DatabaseError{"The replication was stopped."};
    } while (::poll(&socket, 1, kTimeoutMs) <= 0);
    if (socket.revents != POLLOUT && PQconsumeInput(connection_.get()) == 0) fail();
}

void Connection::fail() const {
    // Only the first line: the following ones can quote a row.
    std::string_view message{PQerrorMessage(connection_.get())};
    message = message.substr(0, message.find('\n'));
    throw DatabaseError{"PostgreSQL: " + as_one_line(message)};
}

}  // namespace postgres
