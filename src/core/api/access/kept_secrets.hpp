// SPDX-License-Identifier: Apache-2.0
// A browser stays signed in with a copy of the wallet file that a random secret locks.  The browser
// stores that copy and a ticket, and the node keeps the secret.  It does so only in its memory,
// because it can share a disk with the browser.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "base/id.hpp"

namespace api {

struct KeptSecret {
    std::string secret;
    base::WalletId wallet;
    base::KeyId key;
    base::Time deposited;
    base::Time expires;
};

class KeptSecrets {
  public:
    static constexpr std::int64_t kSecondsMax = std::int64_t{12} * 3'600;
    static constexpr std::size_t kSecretBytesMax = 128;
    static constexpr std::size_t kOfWalletMax = 8;
    static constexpr std::size_t kCountMax = 16'384;

    /// Replaces the wallet's secret that ends first if it has too many.  Returns false if the node
    /// has.
    bool add(std::string_view ticket, KeptSecret kept);
    /// Returns null if there is none.
    [[nodiscard]] KeptSecret* find(std::string_view ticket);
    void forget(const std::function<bool(const KeptSecret&)>& is_named);
    /// A clock that is set back by more than a minute ends them too.
    void forget_expired(base::Time now);

  private:
    std::map<base::Hash, KeptSecret> secrets_;  // by the hash of the ticket, so time tells nothing
    base::Time checked_;
};

}  // namespace api
