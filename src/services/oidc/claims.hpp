// SPDX-License-Identifier: Apache-2.0
// From the claims of a person to an account, as pure functions.
#pragma once
#include <string>

#include "oidc/account.hpp"
#include "oidc/settings.hpp"

namespace oidc {

/// Returns whether roles depend on groups, and the claims have these.
bool has_groups(const base::Json& claims, const Settings& settings);
/// Returns whether people have records, and the claims have the claim for that.
bool has_record(const base::Json& claims, const Settings& settings);

/// Returns whether a claim that the settings use is missing, so that UserInfo must be asked.
bool lacks_claims(const base::Json& claims, const Settings& settings);

/// Returns only `sub` and the members that the settings use.
base::Json keep_used_claims(const base::Json& claims, const Settings& settings);

/// Sets all but `auth_time` and `refresh_token`.  The account may have no roles.  `former_name`
/// applies if the claims have no name.
Result<Account> read_account(const base::Json& claims, const Settings& settings,
                             const std::string& former_name = {});

}  // namespace oidc
