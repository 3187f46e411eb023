// SPDX-License-Identifier: Apache-2.0
// A key works only while the file of accounts has its hash, and the folder of confirmed keys has a
// file with its id.  Backups lack this folder, so a restore cannot undo a revocation.  A revocation
// first deletes that file, so it also stops a key if the disk fails.
#pragma once
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/latest.hpp"
#include "service_accounts/account.hpp"

namespace service_accounts {

inline constexpr const char* kAccountsFile = "service_accounts.json";
/// Each file has the time of the key's last use, or is empty.
inline constexpr const char* kConfirmedKeysFolder = "service_accounts.confirmed";

class Store {
  public:
    explicit Store(const std::string& home);

    // Any thread may call these.  They do not wait for the disk.

    /// Says why the files could not be read, or is empty.  There are then no accounts.
    [[nodiscard]] const std::string& damage() const { return damage_; }
    [[nodiscard]] std::shared_ptr<const Accounts> accounts() const { return accounts_.get(); }
    [[nodiscard]] bool is_confirmed(const Key& key) const;
    [[nodiscard]] std::optional<base::Time> last_use(const Key& key) const;
    /// Returns true for the first use in a minute, which is worth a call of `save_use`.
    bool note_use(const Key& key, base::Time now);

    // Only one thread may call these, and only without damage.  They return when the change is on
    // the disk, or throw std::system_error.

    /// Adds or replaces an account.  Its new keys are confirmed, and those that it lacks end.
    void put(const Account& account);
    void remove(const Account& account);
    void confirm(const Key& key);
    void save_use(const Key& key) const;

  private:
    void load();
    void save(Accounts accounts);
    void end_key(const Key& key);
    [[nodiscard]] std::string path_of(const Key& key) const { return folder_ + '/' + key.id(); }

    const std::string path_;
    const std::string folder_;
    std::string damage_;
    base::Latest<Accounts> accounts_;
    mutable std::mutex mutex_;                                   // guards `confirmed_`
    std::map<base::Hash, std::optional<base::Time>> confirmed_;  // with their last use
};

}  // namespace service_accounts
