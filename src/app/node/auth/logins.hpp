// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "api/access/browser_sessions.hpp"
#include "api/access/challenges.hpp"
#include "api/access/kept_secrets.hpp"
#include "api/access/login_request.hpp"
#include "api/access/wallet_limits.hpp"
#include "api/request.hpp"
#include "node/auth/access_tokens.hpp"

namespace node {

/// Finds out who has sent a request, and serves the endpoints of the login.  docs/BEHAVIOUR.md
/// explains the design.  Any thread may call it.  Issuing or revoking a token waits for the disk,
/// but the rate of both is limited, and requests without credentials do not use this class.
class Logins {
  public:
    /// A request, and what the node knows when it arrives.
    struct Call {
        const api::Request& http;
        const chain::ValidBlock& tip;
        ledger::LoginContext context;
        std::int64_t steady_ms = 0;
        bool is_closed = false;  // the network
        /// Those that the caller may list and end.  The ids of their tokens begin with theirs.
        std::vector<ledger::AccessClaims> sign_on_sessions = {};
    };

    /// `rate` is the budget of each wallet in units per second; 0 means no limit.
    Logins(const std::string& home, std::string api_key, std::int64_t rate);

    /// Returns what the credential proves, or 401.
    std::expected<api::Caller, api::Response> identify(std::string_view bearer, const Call& call);
    /// Returns false if a token that `identify` has accepted has ended since.
    bool is_active(const std::string& token_id, const chain::ValidBlock& tip, base::Time now);
    /// Charges the caller's wallet.  Returns 429 if its budget is used up.
    std::optional<api::Response> charge(const api::Request& request, std::string_view route,
                                        std::int64_t cost, std::int64_t steady_ms);
    /// Requires: the table of endpoints allows the request.
    api::Response respond(api::LoginRequest what, const Call& call);

    // For single sign-on, which decides itself who gets a token.  See AccessTokens.
    std::optional<std::string> issue_for_session(const ledger::AccessClaims& claims,
                                                 base::Height height);
    void revoke(const AccessTokens::Filter& filter);

  private:
    api::Response dispatch(api::LoginRequest what, const Call& call);
    api::Response log_in(const Call& call);
    api::Response list_keys();
    api::Response list_sessions(const Call& call) const;
    api::Response log_out(const Call& call);
    api::Response keep_secret(const Call& call);
    api::Response resume(const Call& call);
    api::Response open_browser(const Call& call);
    api::Response poll_browser(const Call& call);
    api::Response enter_page(const Call& call);
    api::Response issue_for_page(api::BrowserSession& session, const Call& call);
    /// Sets the id and the times in `claims`, and responds with the token.
    api::Response issue(ledger::AccessClaims& claims, const Call& call);
    void end_browser_sessions(base::Time now);  // also those on own computers

    const std::string api_key_;
    std::mutex mutex_;  // guards the members below
    api::Challenges challenges_;
    AccessTokens tokens_;
    api::BrowserSessions browsers_;
    api::KeptSecrets secrets_;
    api::WalletLimits limits_;
    jose::Verifier verifier_;
};

}  // namespace node
