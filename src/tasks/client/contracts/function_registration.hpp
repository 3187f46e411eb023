// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

/// Compares the payload of a function token with a record or another payload.  Ignores the version
/// and the source.
bool is_same_program(const base::Json& payload, const base::Json& other);

/// Adds `iat` to the payload, and signs it.
std::string sign_payload(jose::Signer& signer, jose::Typ typ, base::Json payload, base::Time now);

/// Puts the actions into as few transactions as possible.  Each one also fits into a proposal if
/// `may_be_proposed`.  An action that is too large gets a transaction of its own.
std::vector<base::Json::Array> split_into_transactions(const Node& node, const jose::PublicKey& key,
                                                       const base::Json::Array& actions,
                                                       bool may_be_proposed);
/// Returns true if a transaction of this key can contain the action.
bool fits_into_token(const jose::PublicKey& key, const base::Json& action);

/// Throws RefusedError unless the signer is an admin.  Then waits for its pending transactions,
/// which an interrupted run may have left.
void prepare_admin(const Node& node, const jose::Signer& signer);

/// Throws RefusedError if one of the functions uses a collection that a contract owns.
void refuse_owned_collections(const Node& node, const std::vector<base::Json>& payloads);
/// Removes the functions that are registered or proposed.  Returns true if one of them is proposed.
bool remove_finished_functions(const Node& node, std::vector<base::Json>& payloads);

}  // namespace client
