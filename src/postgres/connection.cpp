// SPDX-License-Identifier: Apache-2.0
#include "postgres/connection.hpp"

#include <libpq-fe.h>
#include <poll.h>

#include <array>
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

PGconn* open_connection(const std::string& url) {
    // The URL overrides the settings before it.  Keepalives find a server that has disappeared.
    const std::array keywords{"fallback_application_name",
                              "connect_timeout",
                              "keepalives_idle",
                              "keepalives_interval",
                              "dbname",
                              "client_encoding",
                              static_cast<const char*>(nullptr)};
    const std::array values{"jotchain", "10", "30", "10", url.c_str(), "UTF8"};
    return PQconnectdbParams(keywords.data(), values.data(), 1);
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

Connection::Connection(const std::string& url, std::stop_token stop)
    : connection_{open_connection(url), PQfinish}, stop_{std::move(stop)} {
    auto* connection = connection_.get();
    if (PQstatus(connection) != CONNECTION_OK || PQsetnonblocking(connection, 1) != 0) fail();
    PQsetNoticeProcessor(
        connection, [](void*, const char*) {}, nullptr);
    const char* encoding = PQparameterStatus(connection, "server_encoding");
    if (encoding == nullptr || std::string_view{encoding} != "UTF8")
        throw Mismatch{"The encoding of the database is not UTF8, so it cannot store all records. "
                       "Create one with `createdb --encoding UTF8 --template template0`."};
    // Other users could otherwise define operators that run with our rights, or hide rows from us.
    execute("SET search_path = pg_catalog, pg_temp; SET row_security = off");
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
