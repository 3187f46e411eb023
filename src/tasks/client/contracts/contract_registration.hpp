// SPDX-License-Identifier: Apache-2.0
// Registers a source that declares a `contract` as a unit (protocol version 2).
#pragma once
#include <string>
#include <vector>

#include "client/changes/compared_contract.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

/// Returns the id of an open change that registers exactly this source, or an empty text.
std::string find_contract_proposal(const Node& node, const ComparedContract& contract);

/// Uploads the parts that the signer has not uploaded yet, and waits until blocks have them.
/// Returns the actions of the change: they retire the single functions that would be cut off, and
/// register the contract.
base::Json::Array upload_contract(const Node& node, jose::Signer& signer, const Source& source,
                                  const ComparedContract& contract);

}  // namespace client
