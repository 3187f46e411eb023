// SPDX-License-Identifier: Apache-2.0
#include "chain/prepared_entries.hpp"

#include <utility>

namespace chain {

PreparedEntries::PreparedEntries(const std::vector<std::string>& entries, const ledger::State& keys,
                                 ledger::ValidationCache& cache, std::size_t jobs_min,
                                 std::span<const base::EntryId> ids) {
    entries_.reserve(entries.size());
    std::vector<ledger::VerificationJob> jobs;
    for (const auto& token : entries) {
        auto& entry = entries_.emplace_back(
            Entry{ids.empty() ? base::EntryId{base::sha256(token)} : ids[entries_.size()]});
        if (cache.verifiers == nullptr || cache.transactions.find(entry.id) != nullptr) continue;
        const auto header = jose::peek_header(token);
        if (!header || header->typ != jose::Typ::transaction) continue;
        auto sender = cache.wallets.find_by_key(keys, header->kid);
        if (sender == nullptr) continue;
        entry.job = jobs.size();
        jobs.push_back({token, entry.id, std::move(sender)});
    }
    if (jobs.size() < jobs_min) return;
    cache.verifier.add_to_count(std::ssize(jobs));
    batch_ = cache.verifiers->start(std::move(jobs));
}

std::optional<ledger::VerifiedTx> PreparedEntries::take(std::size_t index,
                                                        const ledger::State& before,
                                                        ledger::ValidationCache& cache) {
    const auto job = entries_.at(index).job;
    auto tx = job && batch_ != nullptr ? batch_->take(*job) : std::nullopt;
    if (!tx) return std::nullopt;
    const auto sender = cache.wallets.find_by_key(before, (*tx)->jws.kid);
    if (sender == nullptr || sender->revoked) return std::nullopt;
    return tx;
}

bool PreparedEntries::move_to_cache(std::size_t index, ledger::ValidationCache& cache) {
    const auto& [id, job] = entries_.at(index);
    if (!job || batch_ == nullptr) return false;
    if (cache.transactions.find(id) != nullptr) return true;
    batch_->wait(*job);
    if (const auto tx = batch_->take(*job)) cache.transactions.add(*tx);
    return true;
}

}  // namespace chain
