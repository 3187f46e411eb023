// SPDX-License-Identifier: Apache-2.0
// What single sign-on uses of its node.  Any thread may call the functions.
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "api/request.hpp"
#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "jose/data_keys.hpp"
#include "ledger/tokens/login_token.hpp"
#include "log/logger.hpp"
#include "oidc/settings.hpp"

namespace sign_on {

/// The references must outlive the service.
struct NodeAccess {
    std::shared_ptr<const oidc::Settings> settings;
    std::string home;
    std::shared_ptr<const jose::DataKeys> data_keys;  // null if the node has no wallet
    const base::Latest<engine::View>& view;
    const base::Latest<api::NodeInfo>& info;
    const logging::Logger& log;
    std::stop_token stop;  // ends all waits
    std::function<base::Time()> now;
    /// Returns true if a backup with `private.jwe` has left this machine.
    std::function<bool()> has_backup;
    /// Waits for the engine, and returns what `POST /v1/tokens` would.
    std::function<api::Response(std::string)> submit;
    /// The same claims give the same token.  Returns nullopt if the node has too many.
    std::function<std::optional<std::string>(const ledger::AccessClaims&)> issue_token;
    std::function<void(const std::function<bool(const ledger::AccessClaims&)>&)> revoke_tokens;
};

/// A request that the table of endpoints allows.
struct Call {
    const api::Request& http;
    std::vector<std::string> origins;  // of this node
    base::Json body;                   // null if it is not JSON
};

}  // namespace sign_on
