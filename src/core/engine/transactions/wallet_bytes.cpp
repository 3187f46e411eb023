// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/wallet_bytes.hpp"

#include <algorithm>
#include <utility>

namespace engine {

void WalletBytes::clear() {
    bytes_.clear();
    ranking_.clear();
    total_ = 0;
}

std::size_t WalletBytes::of(const base::WalletId& wallet) const {
    const auto found = bytes_.find(wallet);
    return found == bytes_.end() ? 0 : found->second;
}

void WalletBytes::set(const base::WalletId& wallet, std::size_t bytes) {
    const auto own = bytes_.try_emplace(wallet).first;
    const auto before = std::exchange(own->second, bytes);
    total_ = total_ - before + bytes;
    ranking_.erase({before, wallet});
    if (bytes == 0)
        bytes_.erase(own);
    else
        ranking_.emplace(bytes, wallet);
}

base::WalletId account_of(const ledger::Wallet& wallet) {
    return wallet.staff ? base::WalletId{base::sha256(wallet.organisation())} : wallet.id;
}

void AccountBytes::add(const base::WalletId& account, const base::WalletId& wallet,
                       std::size_t bytes) {
    accounts_.add(account, bytes);
    if (account != wallet) staff_[account].add(wallet, bytes);
}

void AccountBytes::remove(const base::WalletId& account, const base::WalletId& wallet,
                          std::size_t bytes) {
    accounts_.remove(account, bytes);
    if (account != wallet) staff_.at(account).remove(wallet, bytes);
}

base::Bucket& WalletAllowance::account(const base::WalletId& wallet, base::Time now) {
    const auto now_ms = now.seconds * 1'000;
    // After the clock was set back by much, no bucket would fill until it has caught up.
    if (std::exchange(last_use_, now).seconds > now.seconds + 60) accounts_.clear();
    if (accounts_.size() >= clean_up_at_) {
        std::erase_if(accounts_, [&](const auto& entry) { return entry.second.full(now_ms); });
        clean_up_at_ = std::max(kAccountsKept, 2 * accounts_.size());
    }
    return accounts_.try_emplace(wallet, per_second_, burst_, now_ms).first->second;
}

bool WalletAllowance::covers(const base::WalletId& wallet, std::int64_t amount, base::Time now) {
    return account(wallet, now).wait_ms(amount, now.seconds * 1'000) == 0;
}

void WalletAllowance::spend(const base::WalletId& wallet, std::int64_t amount, base::Time now) {
    account(wallet, now).overdraw(amount, now.seconds * 1'000);
}

}  // namespace engine
