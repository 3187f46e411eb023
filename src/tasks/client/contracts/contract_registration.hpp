// SPDX-License-Identifier: Apache-2.0
// Registers a source that declares a `contract` as a unit (protocol version 2).
#pragma once
#include <string>
#include <vector>

#include "client/changes/compared_contract.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

/// Uploads the parts that the signer has not uploaded yet, and waits until blocks have them.
/// Returns the actions of the change: they retire the single functions that would be cut off, and
/// register the contract.
base::Json::Array upload_contract(const Node& node, jose::Signer& signer, const Source& source,
                                  const ComparedContract& contract);

}  // namespace client
