// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "chain/draft.hpp"
#include "jose/jws.hpp"

namespace bench {

/// A network in memory with the built-in contracts and the keys of tests/keys.  Its difficulty is
/// low, so that mining takes next to no time.  Wallet 0 is the founder, wallets 1 to 4 are miners.
class Network {
  public:
    /// `wallet_keys` replace the keys of the wallets from 1 on.
    explicit Network(std::vector<std::unique_ptr<jose::Signer>> wallet_keys = {});

    /// Returns signed transactions for the next block.  They call the four built-in actions in
    /// turn, and wallets 1 to 4 sign them in turn.
    std::vector<std::string> transactions(std::int64_t count);
    /// Returns the entries of a next block with these actions.  If the tip is a checkpoint, the
    /// founder's vote for it comes first.
    std::vector<std::string> entries_for(const std::vector<base::Json>& actions,
                                         std::size_t per_transaction);
    chain::Draft draft(const std::vector<std::string>& entries);
    /// Mines a block with these entries on the tip, without adding it.
    chain::Block block(const std::vector<std::string>& entries);
    void add(chain::Block block);
    /// Continues after a block that an earlier process has saved.
    void resume_at(const chain::ValidBlockPtr& saved);
    [[nodiscard]] std::string genesis_file() const;
    chain::Chain& chain() { return *chain_; }
    [[nodiscard]] const chain::ValidBlockPtr& tip() const { return chain_->tip(); }
    [[nodiscard]] base::Time next_time() const;  // of the next block
    jose::Signer& signer(std::size_t wallet) { return *keys_.at(wallet); }

  private:
    std::vector<std::unique_ptr<jose::Signer>> keys_;
    std::vector<std::int64_t> seqs_;
    std::int64_t transactions_ = 0;
    ledger::ValidationCache cache_;
    std::unique_ptr<chain::Chain> chain_;
};

}  // namespace bench
