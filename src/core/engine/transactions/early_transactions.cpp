// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/early_transactions.hpp"

#include <utility>

#include "base/waits.hpp"

namespace engine {

void EarlyTransactions::add(const base::WalletId& wallet, std::int64_t seq, Transaction transaction,
                            const chain::ValidBlock& tip, base::Time now) {
    const auto bytes = transaction.token.size();
    if (bytes_ + bytes > kBytesMax) return;
    if (queues_.size() == kWalletsMax && !queues_.contains(wallet)) return;
    auto& queue = queues_.try_emplace(wallet, Queue{now}).first->second;
    if (queue.failed_seq != 0) return;
    const auto rival = queue.by_seq.find(seq);
    if (rival != queue.by_seq.end() && !rival->second.is_from_chain_of(tip)) {
        queue.bytes -= rival->second.token.size();
        bytes_ -= rival->second.token.size();
        queue.by_seq.erase(rival);
    }
    if (!queue.by_seq.try_emplace(seq, std::move(transaction)).second) return;
    queue.bytes += bytes;
    bytes_ += bytes;
    while (queue.bytes > kWalletBytesMax) {
        const auto last = queue.by_seq.extract(std::prev(queue.by_seq.end()));
        queue.bytes -= last.mapped().token.size();
        bytes_ -= last.mapped().token.size();
    }
}

void EarlyTransactions::drop_after(const base::WalletId& wallet, std::int64_t seq, base::Time now) {
    if (queues_.size() == kWalletsMax && !queues_.contains(wallet)) return;
    bytes_ -= std::exchange(queues_[wallet], Queue{.since = now, .failed_seq = seq}).bytes;
}

std::optional<EarlyTransactions::Transaction> EarlyTransactions::take(const base::WalletId& wallet,
                                                                      std::int64_t seq,
                                                                      const chain::ValidBlock& tip,
                                                                      base::Time now) {
    const auto found = queues_.find(wallet);
    if (found == queues_.end()) return std::nullopt;
    auto& queue = found->second;
    std::optional<Transaction> taken;
    while (!queue.by_seq.empty() && queue.by_seq.begin()->first <= seq) {
        if (const auto& [number, next] = *queue.by_seq.begin();
            number == seq && !next.is_from_chain_of(tip))
            break;
        const auto first = queue.by_seq.extract(queue.by_seq.begin());
        queue.bytes -= first.mapped().token.size();
        bytes_ -= first.mapped().token.size();
        queue.since = now;
        if (first.key() == seq) taken = std::move(first.mapped());
    }
    if (queue.by_seq.empty() && seq > queue.failed_seq) queues_.erase(found);
    return taken;
}

std::map<wire::PeerId, std::vector<base::EntryId>> EarlyTransactions::take_foreign(
    const base::WalletId& wallet, std::int64_t seq, const chain::ValidBlock& tip) {
    std::map<wire::PeerId, std::vector<base::EntryId>> ids;
    const auto found = queues_.find(wallet);
    if (found == queues_.end() || !found->second.by_seq.contains(seq)) return ids;
    auto& queue = found->second;
    for (auto next = queue.by_seq.begin(); next != queue.by_seq.end();) {
        const auto current = next++;
        const auto& transaction = current->second;
        if (transaction.is_from_chain_of(tip)) continue;
        ids[transaction.from].push_back(transaction.id);
        queue.bytes -= transaction.token.size();
        bytes_ -= transaction.token.size();
        queue.by_seq.erase(current);
    }
    return ids;
}

void EarlyTransactions::expire(base::Time now) {
    for (const auto& wallet : wallets())
        if (base::seconds_since(queues_.at(wallet).since, now) > kKeepSeconds)
            bytes_ -= queues_.extract(wallet).mapped().bytes;
}

std::vector<base::WalletId> EarlyTransactions::wallets() const {
    std::vector<base::WalletId> ids;
    for (const auto& [wallet, queue] : queues_) ids.push_back(wallet);
    return ids;
}

}  // namespace engine
