// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "jose/jws.hpp"
#include "programs/jotchain/cli/common_options.hpp"

namespace programs {

/// Imports a small university with invented people, which is the same each time.  The wallet needs
/// the role admin or registrar.  Returns a sentence about the records when all are in blocks.
std::string import_sample(const client::CommonOptions& common, jose::Signer& signer);

}  // namespace programs
