// SPDX-License-Identifier: Apache-2.0
// What the HTTP answers of a provider mean, as pure functions.
#pragma once
#include <string>
#include <vector>

#include "http/http_client.hpp"
#include "oidc/account.hpp"

namespace oidc {

/// Returns the JSON object of an answer with the status 200.  `what` is the subject of a sentence.
Result<base::Json> read_document(const http::HttpReply& reply, const std::string& what);

/// Does the same for the token endpoint.  Some providers repeat what they have refused, so
/// `secrets` are taken out of the reason.
Result<base::Json> read_tokens(const http::HttpReply& reply, bool is_refresh,
                               const std::vector<std::string>& secrets);

}  // namespace oidc
