// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/route.hpp"
#include "base/id.hpp"
#include "base/result.hpp"

namespace api {

class ReadNotes;

/// What a client has proved.  Its address proves nothing, because behind a reverse proxy all
/// clients come from the loopback address.
struct Caller {
    bool has_api_key = false;              // it knows the content of `api.key`
    std::optional<base::WalletId> wallet;  // of a valid access token
    std::vector<std::string> scopes;       // of this token
    std::string token_id;                  // its `jti`
    /// Gets what the answer shows of private values.  It is null for the work of the node itself.
    std::shared_ptr<ReadNotes> reads = {};
    /// The id of the API key with which the service account `wallet` calls.  It is no secret.
    std::string account_key = {};
    bool is_node_itself = false;  // it has the rights of `api.key`, and no person sees the answer
    /// A value that the newest block has removed is missing at earlier heights too.
    bool follows_removals = false;
};

/// An HTTP request, independent of the server that received it.  A header that the client did not
/// send is empty.
struct Request {
    std::string method;  // "GET"
    std::string path;    // percent-encoded as sent, without the query
    std::string query;   // after the '?', percent-encoded
    std::string body;
    std::string client;                // IP address of the client
    std::string host;                  // header Host: the address or name that the client used
    bool loopback = false;             // the client runs on this machine
    std::string if_none_match = {};    // header If-None-Match
    std::string content_type = {};     // header Content-Type
    std::string origin = {};           // header Origin
    std::string fetch_site = {};       // header Sec-Fetch-Site, which only browsers send
    std::string fetch_mode = {};       // header Sec-Fetch-Mode
    std::string authorization = {};    // header Authorization
    std::string cookie = {};           // header Cookie
    std::string range = {};            // header Range
    bool tls = false;                  // the connection is encrypted
    Caller caller = {};                // set by the node, from `authorization` or `cookie`
    std::string file_key = {};         // header File-Key
    std::string if_match = {};         // header If-Match
    std::string idempotency_key = {};  // header Idempotency-Key
    std::string accept = {};           // header Accept
    std::string websocket_key = {};    // header Sec-WebSocket-Key, if it asks for version 13
    /// A request is matched once, when it is made.  Use `set_target` to change its method or path.
    Route route = find_route(method, path);
    /// If a task inside the node has made the request: the `read_way` of the task's endpoint.
    std::string_view task_way = {};

    /// Sets the method, the path, the query and the route.  `target` is PATH or PATH?QUERY.
    void set_target(std::string_view new_method, std::string_view target);
    /// Whether the method is one that changes nothing (RFC 9110 section 9.2.1).
    [[nodiscard]] bool is_safe() const {
        return method == "GET" || method == "HEAD" || method == "OPTIONS";
    }
    /// Returns the audience of the path, also if it has no row for this method.
    [[nodiscard]] Audience audience() const {
        return route.endpoint != nullptr ? route.policy().audience : find_audience(path);
    }
};

using Headers = std::vector<std::pair<std::string, std::string>>;

struct Response {
    int status = 200;
    std::string type = "application/json";
    std::string body;
    Headers headers;
};

/// An error as a problem document (RFC 9457).  `detail` must not contain secrets, paths of this
/// machine or data of other clients.
Response problem(int status, std::string title, std::string detail = {});

/// The decoded segments of a path.  Fails with `bad_hex` if an escape is invalid, the path does not
/// begin with a slash, or it has more than 8 segments.
base::Result<std::vector<std::string>> split_path(std::string_view path);
/// The decoded values of all parameters with this name.  Fails with `bad_hex` if an escape in them
/// is invalid.
base::Result<std::vector<std::string>> query_values(std::string_view query, std::string_view name);
/// The decoded value of the first parameter with this name.
std::optional<std::string> query_value(std::string_view query, std::string_view name);
/// Returns the other parameters, each after a `&`.
std::string omit_query_parameter(std::string_view query, std::string_view name);

inline constexpr std::size_t kHttpHeaderBytesMax = 16 * 1024;
inline constexpr std::size_t kHttpConnectionsMax = 256;
inline constexpr std::size_t kHttpConnectionsPerAddressMax = 128;

}  // namespace api
