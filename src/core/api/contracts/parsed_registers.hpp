// SPDX-License-Identifier: Apache-2.0
// Serves contracts as registers::Register has them, so that no client reads a description itself.
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// GET /v1/registers
Response list_parsed_registers(const ChainRequest& request);
/// GET /v1/registers/{contract}
Response get_parsed_register(const ChainRequest& request);
/// POST /v1/registers.  The caller chooses the work, so the node answers it on its worker thread.
Response answer_posted_contract(const Request& request, const ledger::State& state);

}  // namespace api
