// SPDX-License-Identifier: Apache-2.0
// What the commands of `jotchain service-account` share.
#pragma once
#include <memory>
#include <string>

#include "base/json.hpp"
#include "cli/common_options.hpp"
#include "client/sign_in.hpp"
#include "jose/jws.hpp"

namespace programs {

inline constexpr const char* kServiceAccountsPath = "/v1/service-accounts";

struct ServiceAccountOptions {
    cli::CommonOptions common;
    std::string name;

    void add_to(cli::Command& command);
};

/// `--expires`.
struct KeyExpiryOption {
    std::string text;

    void add_to(cli::Command& command);
    /// Returns the body of a request for a key.  Throws UsageError.
    [[nodiscard]] base::Json make_body() const;
};

/// A login with the wallet.  `sign_in` would prefer api.key, but an operator is no manager.
struct ManagerLogin {
    explicit ManagerLogin(const cli::CommonOptions& common);
    /// Signs the action, and waits for its block.
    void submit(const base::Json& action) const;

    client::Node node;
    std::unique_ptr<jose::Signer> signer;
    client::Credential credential;
};

/// Throws RefusedError if the caller may not see them.
base::Json request_service_accounts(const client::Credential& credential);
/// Returns the account with this name or wallet.  Throws UsageError if there is none.
base::Json find_service_account(const client::Credential& credential, const std::string& name);
std::string path_of_service_account(const base::Json& account);

void print_service_account(const base::Json& account);
/// Only the key goes to stdout, so that a script can keep it.
void print_new_api_key(const client::Node& node, const base::Json& account);

}  // namespace programs
