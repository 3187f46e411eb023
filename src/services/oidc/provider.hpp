// SPDX-License-Identifier: Apache-2.0
// The node as a client of an OpenID provider: the code flow with PKCE, and refreshing.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "oidc/account.hpp"
#include "oidc/settings.hpp"

namespace oidc {

class Endpoints;

/// One attempt to log in.  Its beginning and its end need the same values.  The caller makes
/// `state`, `nonce` and `verifier` unguessable, and compares the state that comes back.
struct Login {
    std::string return_url;  // as it is registered at the provider: ORIGIN/
    std::string state;
    std::string nonce;
    std::string verifier;  // of PKCE: 43 to 128 letters, digits and -._~
    /// If it is set, the person must log in again, after this Unix time.
    std::optional<std::int64_t> fresh_since = {};
};

/// Any thread may call it.  Each method may block for a few requests, each of which ends after
/// kRequestSeconds, or soon after a stop.  `now` is the Unix time.
class Provider {
  public:
    static constexpr int kRequestSeconds = 10;

    /// Sends no request.
    explicit Provider(std::shared_ptr<const Settings> settings);
    ~Provider();
    Provider(const Provider&) = delete;
    Provider& operator=(const Provider&) = delete;

    /// Finds out whether the provider answers.  Only a login or a refresh tests the client secret.
    [[nodiscard]] Result<void> check(const std::stop_token& stop) const;

    /// Returns the address to which the browser goes.  It needs a request only about once an hour.
    Result<std::string> make_login_url(const Login& login, std::int64_t now,
                                       const std::stop_token& stop = {});

    /// `code` and `iss` are the parameters with which the browser has come back; `iss` is empty if
    /// there was none.  Never fails with `ended`.
    Result<Account> redeem(const Login& login, const std::string& code, const std::string& iss,
                           std::int64_t now, const std::stop_token& stop = {});

    /// Asks for the present state of the account, which has the same id as before.  Use each
    /// `Account::refresh_token` only once, and keep the new one: some providers end a session
    /// whose token is used twice.
    Result<Account> refresh(const std::string& refresh_token, std::int64_t now,
                            const std::stop_token& stop = {});

  private:
    std::shared_ptr<const Settings> settings_;
    std::unique_ptr<Endpoints> endpoints_;
};

}  // namespace oidc
