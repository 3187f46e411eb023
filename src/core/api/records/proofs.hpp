// SPDX-License-Identifier: Apache-2.0
// The handlers for proofs.  Their responses are payloads of `proof+jwt` tokens without `iss`, `iat`
// and `jwk`, which the signer adds.
#pragma once
#include "api/endpoints.hpp"

namespace api {

Response get_proof(const ChainRequest& request);
Response get_record_proof(const ChainRequest& request);
Outcome get_transaction_proof(const NodeRequest& request);
Response get_succession(const ChainRequest& request);

}  // namespace api
