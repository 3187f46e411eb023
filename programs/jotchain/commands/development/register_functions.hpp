// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <vector>

#include "base/json.hpp"
#include "cli/common_options.hpp"
#include "jose/jws.hpp"

namespace programs {

/// Signs and registers single functions, or proposes them if more admins must approve.  It leaves
/// out those that are registered or proposed already, so a second run continues the first.
/// `payloads` are those of function tokens, without `iat`.
void register_functions(const cli::CommonOptions& common, std::vector<base::Json> payloads);

/// For a command that signs more than these functions.  It opens the wallet only if it needs one
/// and `signer` is null.
void register_functions(const cli::CommonOptions& common, std::vector<base::Json> payloads,
                        std::unique_ptr<jose::Signer>& signer);

}  // namespace programs
