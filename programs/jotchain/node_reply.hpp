// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "node/http_client.hpp"

namespace programs {

/// Returns the document of a successful response.  Otherwise throws RefusedError with the message
/// of the node.  client.cpp defines it; commands use the functions of client.hpp and sign_in.hpp.
base::Json read_reply(const node::HttpReply& reply);

/// Sends a GET request.  While the node answers 503 or 429 with Retry-After, for example because
/// its read model is behind, sends the request again, for at most two minutes.
node::HttpReply get_with_retries(const std::string& url, std::string_view bearer = {});

}  // namespace programs
