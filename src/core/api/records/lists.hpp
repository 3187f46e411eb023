// SPDX-License-Identifier: Apache-2.0
// The endpoints that read the read model.
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// Returns false for two collections of the protocol that nearly every block changes.
bool is_in_read_model(std::string_view collection);

/// 404 if neither the protocol nor a function has the collection, so that a mistyped name does not
/// look like an empty collection.
std::optional<Response> refuse_unknown_collection(const std::string& name,
                                                  const ledger::State& state);

Outcome list_collections(const NodeRequest& request);
Outcome list_records(const NodeRequest& request);
Outcome list_private_records(const NodeRequest& request);
Outcome list_keys(const NodeRequest& request);
Outcome list_private_keys(const NodeRequest& request);
Outcome list_mentions(const NodeRequest& request);
Outcome list_versions(const NodeRequest& request);
Outcome list_private_versions(const NodeRequest& request);
Outcome list_transactions(const NodeRequest& request);

}  // namespace api
