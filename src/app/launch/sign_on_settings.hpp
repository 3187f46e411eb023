// SPDX-License-Identifier: Apache-2.0
// The settings of single sign-on.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "cli/settings.hpp"
#include "oidc/settings.hpp"

namespace launch {

struct SignOnOptions {
    oidc::Settings given;  // without what the members below set
    std::vector<std::string> roles;
    std::vector<std::string> default_roles;
    std::vector<std::string> required_claims;
    std::string record;
};

void add_sign_on_settings(cli::Command& command, SignOnOptions& options);
/// Sends no request.  Returns null if there is no issuer.  Throws UsageError.
std::shared_ptr<const oidc::Settings> check_sign_on_settings(
    const SignOnOptions& options, const std::string& home, const cli::Configuration& configuration);

}  // namespace launch
