// SPDX-License-Identifier: Apache-2.0
// The endpoints with which managers create and change accounts.
#pragma once
#include "api/request.hpp"
#include "api/services/account_endpoints.hpp"
#include "service_accounts/node_access.hpp"
#include "service_accounts/signers.hpp"
#include "service_accounts/store.hpp"

namespace service_accounts {

/// Checks the caller's rights too.  It runs on the thread that changes the store, and throws as the
/// store does.
api::Response manage(api::AccountRequest what, const api::Request& request, const NodeAccess& node,
                     Store& store, Signers& signers);

}  // namespace service_accounts
