// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

#include "api/contracts/contract_reviews.hpp"
#include "api/records/refusal_search.hpp"
#include "api/request.hpp"
#include "api/status/key_replacements.hpp"
#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

/// Answers GET /v1/attention.  It does not need the read model.
Response answer_attention(std::string_view query, const engine::View& view, base::Time now,
                          base::Json::Array join_requests, ledger::ValidationCache& cache,
                          RefusalSearch& refusals, KeyReplacements& replacements,
                          ContractReviews& contracts, const NodeInfo& info = {});

}  // namespace api
