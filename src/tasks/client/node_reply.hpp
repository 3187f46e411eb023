// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "client/common_options.hpp"
#include "http/http_client.hpp"

namespace client {

/// Returns the document of a successful response.  Otherwise throws RefusedError with the message
/// of the node.  client.cpp defines it; commands use the functions of client.hpp and sign_in.hpp.
base::Json read_reply(const http::HttpReply& reply);

/// Appends the path of an endpoint to the address of a node, which may end with a slash.
std::string full_url(std::string_view url, const std::string& path);
/// Returns whether the response is an error with this code (docs/ERRORS.md).
bool has_code(const http::HttpReply& reply, std::string_view code);
/// Returns whether a node says that something does not exist.  The 404 of a proxy, or that for an
/// unknown endpoint, only shows that the address is wrong.
bool is_absent(const http::HttpReply& reply);

/// Disclosures may follow the token.
std::string id_of_transaction(std::string_view token);
/// Sends a transaction with its disclosures.  If the answer is lost, asks the node for the
/// transaction.  Returns an acceptance or a refusal, or calls `throw_unconfirmed`.
/// For `force`, see api/status/stop_guard.hpp.
http::HttpReply post_transaction(const std::string& url, std::string_view token,
                                 bool force = false);
/// Like `read_reply`, and writes the warning of the node as a note.
base::Json read_acceptance(const http::HttpReply& reply);
/// Returns the answer to the submission of a transaction, given its status.
base::Json acceptance_of(const base::Json& transaction);
/// Throws a RefusedError that names the transaction, and says that it may have applied.
[[noreturn]] void throw_unconfirmed(const std::string& id, const std::string& why);

/// Sends a request.  If it has no credential, and a closed network wants one, signs in with the
/// options that were last passed to `node_url` for this node.  member_requests.cpp defines it.
http::HttpReply send_request(std::string_view method, const std::string& url, http::HttpBody body);
/// Tells `send_request` how to sign in to the node at this address.
void remember_node(const std::string& url, const CommonOptions& common);

/// Sends a request that changes nothing.  While the node answers 503 or 429 with Retry-After, for
/// example because its read model is behind, sends the request again, for at most two minutes.
http::HttpReply send_with_retries(std::string_view method, const std::string& url,
                                  const http::HttpBody& body);
http::HttpReply get_with_retries(const std::string& url, std::string_view bearer = {});

}  // namespace client
