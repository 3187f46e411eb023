// SPDX-License-Identifier: Apache-2.0
// What a node knows about its service accounts.  None of it is secret.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"

namespace service_accounts {

inline constexpr std::size_t kAccountsMax = 100;
/// With two keys, a program can change from one to the next without a pause.
inline constexpr std::size_t kKeysMax = 2;

struct Key {
    base::Hash hash = {};  // SHA-256 is enough, because a key has 256 random bits
    base::Time created = {};
    std::optional<base::Time> expires = {};  // the last second in which it works

    [[nodiscard]] std::string id() const { return base::hex(hash).substr(0, 16); }
    [[nodiscard]] bool has_expired(base::Time now) const { return expires && *expires < now; }
};

struct Account {
    base::WalletId wallet = {};
    std::string salt = {};  // the wallet's key follows from it and from `private.jwe`
    std::string name = {};
    std::string organisation = {};
    std::vector<std::string> first_roles = {};  // the chain has the present ones
    base::Time created = {};
    std::vector<Key> keys = {};

    [[nodiscard]] std::string wallet_name() const;
    /// Returns null if it has no such key.
    [[nodiscard]] const Key* find_key(std::string_view id) const;
};
using Accounts = std::map<base::WalletId, Account>;

/// Returns nullopt if the text is damaged.
std::optional<Accounts> read_accounts(std::string_view text);
std::string write_accounts(const Accounts& accounts);

}  // namespace service_accounts
