// SPDX-License-Identifier: Apache-2.0
// Records in the ledger that a site was published.
#pragma once
#include <cstdint>
#include <string>

#include "base/json.hpp"
#include "certificates/publication.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace certificates {

/// Returns as many of the ids as the record can have.
base::Json::Array list_left_out(const Publication::Reasons& left_out);

/// Submits the action `name`, and waits until it is saved.  Throws RefusedError.
void record_publication(const client::Node& node, jose::Signer& wallet, const std::string& name,
                        std::int64_t height, const base::Json::Array& left_out);

}  // namespace certificates
