// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "api/access/join_code.hpp"
#include "client/node.hpp"

namespace client {

/// A wallet token that an admin or a manager has chosen.
struct JoinToken {
    std::string token;
    api::Applicant applicant;
    bool is_from_node = false;
    std::optional<api::OrganisationRequest> organisation = {};  // `token` is that of its manager
};

/// Reads an item of /v1/join-requests.  Computes the code itself, because a malicious node could
/// show its own key under any code.
std::optional<JoinToken> read_listed_request(const base::Json& item);

/// Returns nothing if `request` is a code, for which a node is needed.  Throws UsageError.
std::optional<JoinToken> read_join_token_file(const std::string& request);
/// `request` is the code of a request to join on the node, or a file with a wallet token.  Throws
/// UsageError.
JoinToken find_join_token(const Node& node, const std::string& request);
/// Does the same, and refuses a token that was not made for this post.
JoinToken find_staff_token(const Node& node, const std::string& request,
                           const std::string& organisation, ledger::Post post);

}  // namespace client
