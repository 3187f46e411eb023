// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "api/request.hpp"

namespace api {

/// Each API key of a service account begins with this.
inline constexpr std::string_view kAccountKeyPrefix = "jotkey_";
/// For a caller of the plain API that has no valid credential.
inline constexpr const char* kAccountKeyAdvice =
    "This request needs an API key, which begins with jotkey_. A manager can create one for a "
    "service account. Send it as a bearer token in the header Authorization, or, outside a "
    "browser, as the password of Basic authentication. The node never takes it from a URL.";

/// Returns the credential in `Authorization: Bearer`, or an API key that is the password of Basic
/// authentication (RFC 7617).  Ignores other passwords and schemes, which a reverse proxy may use
/// for itself.
std::optional<std::string> find_bearer(const Request& request);

/// Whether the client can use Basic authentication.  A browser cannot: it would open a dialog over
/// the web application, keep the password, and add it to requests that other pages make.
bool may_use_basic(const Request& request);

/// Compares two texts.  The time that this takes does not show how much of a guess was right.
bool is_same_secret(std::string_view given, std::string_view secret);

bool has_scope(const Caller& caller, std::string_view scope);

/// 401 with `WWW-Authenticate` (RFC 6750).
Response unauthorized(std::string detail);
/// 401 if the caller has proved nothing, otherwise 403.
Response refuse_caller(const Caller& caller, std::string detail);
/// Refuses a caller that has no access token with this scope.
std::optional<Response> refuse_without_scope(const Caller& caller, const std::string& scope);

/// An origin (RFC 6454) as browsers write it: in lower case, and without a default port.
struct Origin {
    std::string text;  // https://registry.example:8001
    std::string host;  // an IPv6 address is in brackets

    [[nodiscard]] bool is_loopback() const;
    /// Returns whether others on the network cannot read what is sent to this origin.
    [[nodiscard]] bool is_secure() const { return text.starts_with("https://") || is_loopback(); }
};

/// Returns nullopt unless the URL is http://HOST[:PORT] or https://HOST[:PORT], with an optional
/// slash.  A path is refused, because a node could relay logins to another one of its origin.
std::optional<Origin> parse_origin(std::string_view url);

}  // namespace api
