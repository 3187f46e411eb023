// SPDX-License-Identifier: Apache-2.0
#include "service_accounts/store.hpp"

#include <cstddef>
#include <filesystem>
#include <stdexcept>
#include <utility>

#include "api/handler_checks.hpp"
#include "os/whole_file.hpp"
#include "store/small_file.hpp"

namespace service_accounts {

Store::Store(const std::string& home)
    : path_{home + '/' + kAccountsFile}, folder_{home + '/' + kConfirmedKeysFolder} {
    accounts_.set(std::make_shared<const Accounts>());
    try {
        load();
    } catch (const std::runtime_error& error) {
        damage_ = error.what();
    }
}

void Store::load() {
    constexpr std::size_t kFileBytesMax = 1 << 20;
    auto accounts = read_accounts(os::read_file(path_, kFileBytesMax).value_or("{}"));
    if (!accounts)
        throw std::runtime_error{
            path_ + " is damaged. Copy it from a backup or delete it, and restart the node."};
    for (const auto& [wallet, account] : *accounts)
        for (const auto& key : account.keys) {
            const auto text = os::read_file(path_of(key), kFileBytesMax);
            if (!text) continue;
            auto& used = confirmed_[key.hash];
            if (const auto seconds = api::parse_number(*text)) used = base::Time{*seconds};
        }
    accounts_.set(std::make_shared<const Accounts>(std::move(*accounts)));
}

bool Store::is_confirmed(const Key& key) const {
    const std::scoped_lock lock{mutex_};
    return confirmed_.contains(key.hash);
}

std::optional<base::Time> Store::last_use(const Key& key) const {
    const std::scoped_lock lock{mutex_};
    const auto found = confirmed_.find(key.hash);
    return found == confirmed_.end() ? std::nullopt : found->second;
}

bool Store::note_use(const Key& key, base::Time now) {
    const std::scoped_lock lock{mutex_};
    const auto found = confirmed_.find(key.hash);
    if (found == confirmed_.end()) return false;
    const auto before = std::exchange(found->second, now);
    return !before || before->seconds / 60 != now.seconds / 60;
}

void Store::save_use(const Key& key) const {
    // A key that has ended meanwhile has no last use, so its file does not come back.
    if (const auto used = last_use(key))
        os::write_file(path_of(key), std::to_string(used->seconds), 0600);
}

void Store::put(const Account& account) {
    auto next = *accounts();
    const auto before = std::exchange(next[account.wallet], account);
    for (const auto& key : before.keys)
        if (account.find_key(key.id()) == nullptr) end_key(key);
    for (const auto& key : account.keys)
        if (before.find_key(key.id()) == nullptr) confirm(key);
    save(std::move(next));
}

void Store::remove(const Account& account) {
    for (const auto& key : account.keys) end_key(key);
    auto next = *accounts();
    next.erase(account.wallet);
    save(std::move(next));
}

void Store::confirm(const Key& key) {
    if (is_confirmed(key)) return;
    if (std::filesystem::create_directory(folder_)) os::sync_directory(folder_ + "/..");
    os::write_file(path_of(key), "", 0600);
    const std::scoped_lock lock{mutex_};
    confirmed_.try_emplace(key.hash);
}

void Store::end_key(const Key& key) {
    {
        const std::scoped_lock lock{mutex_};
        confirmed_.erase(key.hash);
    }
    if (std::filesystem::remove(path_of(key))) os::sync_directory(folder_);
}

void Store::save(Accounts accounts) {
    store::write_small_file(path_, write_accounts(accounts) + '\n');
    accounts_.set(std::make_shared<const Accounts>(std::move(accounts)));
}

}  // namespace service_accounts
