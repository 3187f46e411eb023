// SPDX-License-Identifier: Apache-2.0
#include "api/services/login_endpoints.hpp"

#include <array>

#include "api/batch_limits.hpp"
#include "jose/jws.hpp"

namespace api {

namespace {

constexpr Policy kLogsIn{.logging = Logging::login};
/// The thief of a token could prevent its revocation by using up the budget of the wallet.
constexpr Policy kLogsOut{.logging = Logging::logout, .is_paid_by_address = true};
constexpr Policy kSignsBatch{.body = kBatchBody};
constexpr Policy kSignsToken{.body = {2 * jose::kProofBytesMax, "The node signs at most 2 MiB."}};

constexpr std::array kLoginEndpoints{
    Endpoint{"GET", "/v1/login/challenge", ask_service<LoginRequest::challenge>, Access::outsiders,
             "Returns a challenge for a login."},
    Endpoint{"POST", "/v1/login", ask_service<LoginRequest::log_in>, Access::outsiders,
             "Exchanges a signed challenge for an access token.", "application/jwt", kLogsIn},
    Endpoint{"GET", "/v1/login/jwks.json", ask_service<LoginRequest::keys>, Access::outsiders,
             "Returns the key that verifies access tokens."},
    Endpoint{"POST", "/v1/login/keep", ask_service<LoginRequest::keep_secret>, Access::signed_in,
             "Deposits, prolongs or deletes the secret with which a browser stays signed in.",
             "application/json"},
    Endpoint{"POST", "/v1/login/resume", ask_service<LoginRequest::resume>, Access::outsiders,
             "Exchanges a ticket for its secret.", "application/json"},
    Endpoint{"GET", "/v1/sessions", ask_service<LoginRequest::sessions>, Access::signed_in,
             "Lists the access tokens that the caller may revoke."},
    Endpoint{"POST", "/v1/logout", ask_service<LoginRequest::log_out>, Access::signed_in,
             "Revokes access tokens.", "application/json", kLogsOut},
    Endpoint{"POST", "/v1/browser/open", ask_service<LoginRequest::open_browser>,
             Access::browser_command, "Opens a browser session.", "application/json"},
    Endpoint{"POST", "/v1/browser/poll", ask_service<LoginRequest::poll_browser>,
             Access::browser_command, "Returns and answers the signing request of the page.",
             "application/json"},
    Endpoint{"POST", "/v1/browser/enter", ask_service<LoginRequest::enter_page>, Access::outsiders,
             "Exchanges a one-time code for an access token.", "application/json", kLogsIn},
    Endpoint{"POST", "/v1/browser/renew", ask_service<LoginRequest::renew_page>,
             Access::browser_page, "Replaces the access token of the page.", "application/json"},
    Endpoint{"POST", "/v1/browser/request", ask_service<LoginRequest::ask_signature>,
             Access::browser_page, "Asks the command to sign a transaction or a certificate.",
             "application/json"},
    Endpoint{"GET", "/v1/browser/request", ask_service<LoginRequest::read_answer>,
             Access::browser_page, "Returns the signing request and its result."},
    Endpoint{"GET", "/v1/sign-on", ask_service<SignOnRequest::describe>, Access::signed_in,
             "Lists what single sign-on needs of a manager."},
    Endpoint{"POST", "/v1/sign-on/begin", ask_service<SignOnRequest::begin>, Access::outsiders,
             "Returns the address at which a person logs in to the provider.", "application/json"},
    Endpoint{"POST", "/v1/sign-on/finish", ask_service<SignOnRequest::finish>, Access::outsiders,
             "Exchanges the provider's code for a session.", "application/json"},
    Endpoint{"POST", "/v1/sign-on/renew", ask_service<SignOnRequest::renew>, Access::outsiders,
             "Returns an access token for a session.", "application/json"},
    Endpoint{"POST", "/v1/sign-on/end", ask_service<SignOnRequest::end>, Access::outsiders,
             "Ends a session and its access tokens.", "application/json"},
    Endpoint{"POST", "/v1/sign-on/confirm", ask_service<SignOnRequest::confirm>, Access::held_key,
             "Exchanges the code of a fresh login for the confirmation of sign-offs.",
             "application/json"},
    Endpoint{"POST", "/v1/sign-on/sign", ask_service<SignOnRequest::sign>, Access::held_key,
             "Signs actions of contracts, and returns tickets for them.", "application/json",
             kSignsBatch},
    Endpoint{"POST", "/v1/sign-on/token", ask_service<SignOnRequest::token>, Access::held_key,
             "Signs a journal, a proof or a credential.", "application/json", kSignsToken},
    Endpoint{"POST", "/v1/sign-on/take-over", ask_service<SignOnRequest::take_over>,
             Access::held_key, "Asks to replace the key that the node holds by an own one.",
             "application/json"},
    Endpoint{"POST", "/v1/sign-on/link", ask_service<SignOnRequest::link>, Access::signed_in,
             "Links an account of the provider to the caller's wallet.", "application/json"},
    Endpoint{"POST", "/v1/sign-on/approve", ask_service<SignOnRequest::approve>, Access::signed_in,
             "Carries out a take-over, for a manager.", "application/json"},
    Endpoint{"POST", "/v1/sign-on/decline", ask_service<SignOnRequest::decline>, Access::signed_in,
             "Removes a person or a take-over that waits, for a manager or the operator.",
             "application/json"},
};

}  // namespace

std::span<const Endpoint> login_endpoints() { return kLoginEndpoints; }

}  // namespace api
