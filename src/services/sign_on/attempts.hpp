// SPDX-License-Identifier: Apache-2.0
// Logins at the provider that have begun.  Anyone can begin one, so the node stores nothing for it.
// Its state has the time and a MAC, from which the nonce and the verifier of PKCE follow.  The MAC
// covers a secret that stays in the browser, so another browser cannot finish the login.
#pragma once
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "jose/secret.hpp"
#include "oidc/provider.hpp"
#include "sign_on/refusals.hpp"

namespace sign_on {

/// Any thread may call it.
class Attempts {
  public:
    static constexpr std::int64_t kLoginSeconds = std::int64_t{30} * 60;
    static constexpr std::int64_t kConfirmationSeconds = 300;

    struct Browser {
        std::string secret;
        std::string origin;
    };

    /// The key is new, so a restart ends all attempts and confirmations.
    Attempts();

    [[nodiscard]] oidc::Login begin(const Browser& browser, bool is_fresh, base::Time now) const;
    /// Succeeds only once for each state.
    Result<oidc::Login> take(const Browser& browser, const std::string& state, base::Time now);
    /// Undoes `take` if the provider has not accepted the code.  So strangers fill no memory.
    void give_back(const std::string& state);

    /// Returns a text that proves that the person of this session has just logged in.
    [[nodiscard]] std::string confirm(std::string_view session, base::Time now) const;
    [[nodiscard]] bool is_confirmed(std::string_view session, std::string_view confirmation,
                                    base::Time now) const;

  private:
    [[nodiscard]] std::string sign(const std::string& text) const;
    /// `facts` is TIME.KIND.RANDOM.
    [[nodiscard]] oidc::Login make_login(const Browser& browser, const std::string& facts) const;

    const jose::Secret key_;
    std::mutex mutex_;                        // guards `used_`
    std::map<std::string, base::Time> used_;  // states, with their beginning
};

}  // namespace sign_on
