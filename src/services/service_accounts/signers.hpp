// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "service_accounts/account.hpp"
#include "service_accounts/node_access.hpp"
#include "sign_on/keys.hpp"

namespace service_accounts {

/// The keys of the accounts' wallets.  Any thread may use this class and its signers.
class Signers {
  public:
    explicit Signers(const NodeAccess& node) : node_{node} {}

    /// The first call for an account takes about 0.1 s.  Requires: the node has a wallet.
    std::shared_ptr<jose::Signer> open(const Account& account) {
        const std::scoped_lock lock{mutex_};
        if (by_salt_.size() > kAccountsMax) by_salt_.clear();  // it has removed accounts
        auto& signer = by_salt_[account.salt];
        if (signer == nullptr)
            signer = sign_on::derive_held_key(*node_.data_keys, node_.view.get()->tip->network,
                                              "service account " + account.salt);
        return signer;
    }

  private:
    const NodeAccess& node_;
    std::mutex mutex_;
    std::map<std::string, std::shared_ptr<jose::Signer>> by_salt_;
};

}  // namespace service_accounts
