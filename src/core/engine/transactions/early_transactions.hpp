// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "wire/swarm.hpp"

namespace engine {

/// Transactions of peers that wait for an earlier `seq` of their wallet, which can take a longer
/// path through the network.
///
/// The caller has verified the signatures, so only a wallet can use up its own share.  A
/// transaction that does not fit is dropped.  Its sender announces it again after the next `hello`.
///
/// A peer on another branch may drop a transaction when it leaves that branch, and its client may
/// then sign the actions again.  So unless this node has the peer's block, it asks the peer again.
class EarlyTransactions {
  public:
    static constexpr std::size_t kWalletBytesMax = 512 << 10;
    static constexpr std::size_t kBytesMax = 16 << 20;
    static constexpr std::size_t kWalletsMax = 1'024;
    static constexpr std::int64_t kKeepSeconds = 60;  // without progress of the wallet

    struct Transaction {
        std::string token;
        wire::PeerId from;
        base::EntryId id = {};
        base::Height height = {};  // of the last block that the peer had announced
        base::BlockId head = {};

        [[nodiscard]] bool is_from_chain_of(const chain::ValidBlock& tip) const {
            return height >= tip.first_height() && height <= tip.height() &&
                   tip.id_at(height) == head;
        }
    };
    /// Of two transactions with the same `seq`, the first one stays, unless it is from another
    /// chain.  A wallet that exceeds its share loses the highest `seq`.
    void add(const base::WalletId& wallet, std::int64_t seq, Transaction transaction,
             const chain::ValidBlock& tip, base::Time now);
    /// The transaction with this `seq` has failed, so the node of its client decides about the
    /// later ones.  Drops them, and keeps none until `seq` is used.
    void drop_after(const base::WalletId& wallet, std::int64_t seq, base::Time now);
    /// Removes and returns the transaction with this `seq`, if it is from the chain of `tip`. Drops
    /// those with lower ones.
    std::optional<Transaction> take(const base::WalletId& wallet, std::int64_t seq,
                                    const chain::ValidBlock& tip, base::Time now);
    /// If the transaction with this `seq` is from another chain, removes all of the wallet that
    /// are.  Returns their ids for each sender, in the order of `seq`.
    std::map<wire::PeerId, std::vector<base::EntryId>> take_foreign(const base::WalletId& wallet,
                                                                    std::int64_t seq,
                                                                    const chain::ValidBlock& tip);
    void expire(base::Time now);
    [[nodiscard]] std::vector<base::WalletId> wallets() const;

  private:
    struct Queue {
        base::Time since;
        std::map<std::int64_t, Transaction> by_seq = {};
        std::size_t bytes = 0;
        std::int64_t failed_seq = 0;  // 0: none
    };
    std::map<base::WalletId, Queue> queues_;
    std::size_t bytes_ = 0;
};

}  // namespace engine
