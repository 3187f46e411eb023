// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "client/node.hpp"
#include "client/submitting/doubt_answers.hpp"
#include "http/http_client.hpp"

namespace client {

/// Returns the document of a successful response.  Otherwise throws RefusedError with the message
/// of the node.  client.cpp defines it; commands use the functions of `Node`.
base::Json read_reply(const http::HttpReply& reply);

/// Returns whether the response is an error with this code (docs/ERRORS.md).
bool has_code(const http::HttpReply& reply, std::string_view code);
/// Returns whether a node says that something does not exist.  The 404 of a proxy, or that for an
/// unknown endpoint, only shows that the address is wrong.
bool is_absent(const http::HttpReply& reply);

/// Disclosures may follow the token.
std::string id_of_transaction(std::string_view token);
/// Sends a transaction with its disclosures.  If the answer is lost, asks the node for the
/// transaction.  Returns an acceptance or a refusal, or calls `throw_unconfirmed`.
http::HttpReply post_transaction(const Node& node, std::string_view token,
                                 const DoubtAnswers& answers = {});
/// Returns the query for a submission, with its `?`, or an empty text.
std::string write_force_query(const std::string& force);
/// Like `read_reply`, and writes the warning of the node as a note.
base::Json read_acceptance(const http::HttpReply& reply);
/// Returns the answer to the submission of a transaction, given its status.
base::Json acceptance_of(const base::Json& transaction);
/// Throws a RefusedError that names the transaction, and says that it may have applied.
[[noreturn]] void throw_unconfirmed(const std::string& id, const std::string& why);

}  // namespace client
