// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "client/node.hpp"
#include "jose/jws.hpp"
#include "templates/catalog.hpp"

namespace devnet {

/// Imports the sample data of the network's template.  The wallet needs the roles of the founder.
/// Returns a sentence about the records when all are in blocks.
std::string import_sample(const client::Node& node, jose::Signer& signer,
                          const templates::BuiltIn& used);

}  // namespace devnet
