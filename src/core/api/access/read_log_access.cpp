// SPDX-License-Identifier: Apache-2.0
#include "api/access/read_log_access.hpp"

#include "api/rights/acceptance.hpp"
#include "api/rights/read_rights.hpp"

namespace api {

Outcome list_reads(const NodeRequest& request) {
    const auto& caller = request.http.caller;
    if (caller.has_api_key) return ReadLogRequest{};
    const auto person = find_caller_wallet(request.view, caller);
    const auto node = find_node_wallet(request.view);
    // The log of an organisation must not pass to the admins when its node loses its wallet.
    if (!node || !person || person->revoked)
        return problem(403, "Forbidden",
                       "While a node runs without a registered wallet, only its operator can see "
                       "the log of reads.");
    if (oversees_node(request.view, *person)) return ReadLogRequest{};
    if (!node->staff)
        return problem(403, "Forbidden", "Only an admin can see the log of reads. Ask one.");
    return problem(403, "Forbidden",
                   "Only a confirmed manager of the organisation of this node can see its log of "
                   "reads. Ask one.");
}

}  // namespace api
