// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "base/bucket.hpp"
#include "base/id.hpp"
#include "ledger/state.hpp"

namespace engine {

/// Counts the bytes of the pending transactions of each wallet, and finds the wallet with the most.
class WalletBytes {
  public:
    void add(const base::WalletId& wallet, std::size_t bytes) { set(wallet, of(wallet) + bytes); }
    /// Requires: the wallet has at least this many bytes.
    void remove(const base::WalletId& wallet, std::size_t bytes) {
        set(wallet, of(wallet) - bytes);
    }
    void clear();

    [[nodiscard]] std::size_t total() const { return total_; }
    [[nodiscard]] std::size_t of(const base::WalletId& wallet) const;
    /// Returns the wallet with the most bytes.  Requires: total() is not 0.
    [[nodiscard]] const base::WalletId& largest() const { return ranking_.rbegin()->second; }

  private:
    void set(const base::WalletId& wallet, std::size_t bytes);

    std::map<base::WalletId, std::size_t> bytes_;
    std::set<std::pair<std::size_t, base::WalletId>> ranking_;
    std::size_t total_ = 0;
};

/// Returns the id under which the limits of the pool count a wallet.  All staff of an organisation
/// have the same one.  Otherwise a manager could multiply his share by adding wallets.
base::WalletId account_of(const ledger::Wallet& wallet);

/// Counts the bytes of each account, and within it those of each wallet.
class AccountBytes {
  public:
    void add(const base::WalletId& account, const base::WalletId& wallet, std::size_t bytes);
    void remove(const base::WalletId& account, const base::WalletId& wallet, std::size_t bytes);
    void clear() { *this = {}; }

    [[nodiscard]] const WalletBytes& accounts() const { return accounts_; }
    /// Requires: the account has bytes.
    [[nodiscard]] base::WalletId largest_wallet(const base::WalletId& account) const {
        return staff_.contains(account) ? staff_.at(account).largest() : account;
    }

  private:
    WalletBytes accounts_;
    std::map<base::WalletId, WalletBytes> staff_;  // only of organisations
};

/// Gives each wallet an allowance that refills steadily.
class WalletAllowance {
  public:
    /// The limits of both numbers are those of base::Bucket.
    WalletAllowance(std::int64_t per_second, std::int64_t burst)
        : per_second_{per_second}, burst_{burst} {}

    [[nodiscard]] bool covers(const base::WalletId& wallet, std::int64_t amount, base::Time now);
    /// Removes the amount, even if less is left.
    void spend(const base::WalletId& wallet, std::int64_t amount, base::Time now);

  private:
    base::Bucket& account(const base::WalletId& wallet, base::Time now);

    static constexpr std::size_t kAccountsKept = 10'000;  // before full ones are removed

    std::int64_t per_second_;
    std::int64_t burst_;
    std::map<base::WalletId, base::Bucket> accounts_;
    std::size_t clean_up_at_ = kAccountsKept;  // this number of accounts
    base::Time last_use_;
};

/// Limits how fast a wallet without roles can fill the pool, and with it the blocks.  An admin may
/// register such wallets in large numbers, so an attacker can easily get one.  Each can send 8 MiB
/// at once and then 1 MiB per hour.  What contracts store for it counts like the bytes of its
/// transactions.
class ByteAllowance : public WalletAllowance {
  public:
    static constexpr std::int64_t kBurst = 8 << 20;               // bytes
    static constexpr std::int64_t kPerSecond = (1 << 20) / 3600;  // bytes

    ByteAllowance() : WalletAllowance{kPerSecond, kBurst} {}
};

}  // namespace engine
