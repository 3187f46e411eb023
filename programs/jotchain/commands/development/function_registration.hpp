// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "base/json.hpp"
#include "jose/jws.hpp"
#include "programs/jotchain/cli/common_options.hpp"

namespace programs {

/// Signs and registers functions, or proposes them if more admins must approve.  It uses as few
/// transactions as possible, so that other admins need not approve each function.  `payloads` are
/// those of function tokens, without `iat`.
void register_functions(const client::CommonOptions& common, jose::Signer& signer,
                        const std::vector<base::Json>& payloads);

}  // namespace programs
