// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// Returns the records of all contracts, also of retired ones.
base::Json::Array read_contract_records(const ledger::State& state);

/// GET /v1/contracts
Response list_contracts(const ChainRequest& request);
/// GET /v1/contracts/{contract}
Response get_contract(const ChainRequest& request);

}  // namespace api
