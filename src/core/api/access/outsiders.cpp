// SPDX-License-Identifier: Apache-2.0
#include "api/access/outsiders.hpp"

#include "api/access/join_requests.hpp"
#include "chain/next_block.hpp"

namespace api {

Response answer_outsider_join(WorkerRequest what, const Request& request,
                              const chain::ValidBlock& genesis, base::Time now) {
    auto context = chain::next_block_context(genesis, now);
    context.height = {3};  // earlier blocks take tokens that name no network
    ledger::ValidationCache cache;
    return JoinRequests{"", [](const std::string&) {}}.add(what, request, context, cache);
}

}  // namespace api
