// SPDX-License-Identifier: Apache-2.0
#include "sign_on/attempts.hpp"

#include <fmt/format.h>

#include "api/access/credentials.hpp"
#include "api/handler_checks.hpp"
#include "os/random.hpp"
#include "wallet/derived_key.hpp"

namespace sign_on {

namespace {

base::Time read_leading_time(std::string_view text) {
    return {api::parse_number(text.substr(0, text.find('.'))).value_or(0)};
}

}  // namespace

Attempts::Attempts() : key_{os::random_bytes(32)} {}

std::string Attempts::sign(const std::string& text) const {
    return base::base64url(wallet::hmac_sha256(key_.bytes, text));
}

oidc::Login Attempts::make_login(const Browser& browser, const std::string& facts) const {
    const auto derive = [&](const char* purpose) {
        return sign(fmt::format("{} {} {} {}", purpose, browser.secret, browser.origin, facts));
    };
    oidc::Login login{browser.origin + '/', facts + '.' + derive("state"), derive("nonce"),
                      derive("verifier")};
    if (facts.contains(".fresh.")) login.fresh_since = read_leading_time(facts).seconds;
    return login;
}

oidc::Login Attempts::begin(const Browser& browser, bool is_fresh, base::Time now) const {
    return make_login(browser, fmt::format("{}.{}.{}", now.seconds, is_fresh ? "fresh" : "any",
                                           base::hex(os::random_bytes(8))));
}

Result<oidc::Login> Attempts::take(const Browser& browser, const std::string& state,
                                   base::Time now) {
    auto login = make_login(browser, state.substr(0, state.rfind('.')));
    if (!api::is_same_secret(state, login.state))
        return refuse(Reason::state, "It has begun in another browser, under another address, or "
                                     "before the node was started again.");
    const auto has_expired = [&](base::Time begun) {
        return now.seconds - begun.seconds > kLoginSeconds;
    };
    const auto begun = read_leading_time(state);
    if (has_expired(begun)) return refuse(Reason::state, "It has taken more than 30 minutes.");
    const std::scoped_lock lock{mutex_};
    std::erase_if(used_, [&](const auto& entry) { return has_expired(entry.second); });
    if (!used_.emplace(state, begun).second)
        return refuse(Reason::state, "Its code was used already.");
    return login;
}

void Attempts::give_back(const std::string& state) {
    const std::scoped_lock lock{mutex_};
    used_.erase(state);
}

std::string Attempts::confirm(std::string_view session, base::Time now) const {
    return fmt::format("{}.{}", now.seconds,
                       sign(fmt::format("confirmation {} {}", session, now.seconds)));
}

bool Attempts::is_confirmed(std::string_view session, std::string_view confirmation,
                            base::Time now) const {
    const auto made = read_leading_time(confirmation);
    return now.seconds - made.seconds <= kConfirmationSeconds &&
           api::is_same_secret(confirmation, confirm(session, made));
}

}  // namespace sign_on
