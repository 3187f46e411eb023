// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>

#include "base/waits.hpp"
#include "ledger/state.hpp"

namespace engine {

/// The miners that have lately signed a block whose execution failed.  The node executes their
/// blocks only if a peer calls them valid, and forwards them only afterwards.
///
/// A miner can replace its key at any time, so the class keeps the wallet that has the key in
/// `state`.  Only admins can give a wallet the role `miner`, so a miner cannot fill the memory.
class FailedMiners {
  public:
    static constexpr std::int64_t kKeepSeconds = 3'600;

    /// Returns false if the miner has failed before, or if no wallet has the key.
    bool add(const ledger::State& state, const base::KeyId& key, base::Time now) {
        const auto wallet = ledger::find_wallet_by_key(state, key);
        return wallet && since_.insert_or_assign(wallet->id, now).second;
    }
    [[nodiscard]] bool contains(const ledger::State& state, const base::KeyId& key) const {
        if (since_.empty()) return false;
        const auto wallet = ledger::find_wallet_by_key(state, key);
        return wallet && since_.contains(wallet->id);
    }
    void expire(base::Time now) {
        std::erase_if(since_, [&](const auto& miner) {
            return base::seconds_since(miner.second, now) > kKeepSeconds;
        });
    }

  private:
    std::map<base::WalletId, base::Time> since_;
};

}  // namespace engine
