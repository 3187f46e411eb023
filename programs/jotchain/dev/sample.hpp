// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "jose/jws.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "templates/catalog.hpp"

namespace programs {

/// Imports the sample data of the network's template.  The wallet needs the roles of the founder.
/// Returns a sentence about the records when all are in blocks.
std::string import_sample(const client::CommonOptions& common, jose::Signer& signer,
                          const templates::BuiltIn& used);

}  // namespace programs
