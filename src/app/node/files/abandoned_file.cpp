// SPDX-License-Identifier: Apache-2.0
#include "node/files/abandoned_file.hpp"

#include <algorithm>
#include <limits>
#include <set>
#include <sstream>
#include <utility>

#include "base/no_space.hpp"
#include "engine/transactions/pool.hpp"

namespace node {

namespace {

constexpr const char* kAbandonedFile = "abandoned.txt";
/// The engine gets no more at once than fit into its pool and its list of lost ones.
constexpr std::size_t kRestoredPendingMax = engine::kPoolWalletMax / 2;
constexpr std::size_t kRestoredLostMax = engine::kLostMax / 2;
constexpr std::size_t kRestoredBytesMax = engine::kLostBytesMax / 2;

}  // namespace

AbandonedFile::AbandonedFile(const store::DataDir& dir, std::function<void()> note_progress)
    : dir_{dir}, note_progress_{std::move(note_progress)} {
    // The node had these blocks on its disk, so the file has no limit of its own.
    std::istringstream lines{
        dir_.read_file(kAbandonedFile, std::numeric_limits<std::int64_t>::max()).value_or("")};
    base::Height height;
    for (std::string token; lines >> height.value >> token;) add(height, token);
}

void AbandonedFile::add(base::Height height, std::string token) {
    if (const auto tx = ledger::parse_tx(token))
        transactions_.push_back({height, std::move(token), tx->id, tx->iat});
}

std::size_t AbandonedFile::add_blocks(const chain::ValidBlock& tip, base::Height first) {
    std::set<base::EntryId> known;
    for (const auto& transaction : transactions_) known.insert(transaction.id);
    std::size_t count = 0;
    for (auto height = first; height <= tip.height(); height = height.next()) {
        const auto block = tip.block_at(height);
        for (std::size_t i = 0; i < block.receipts.size(); ++i) {
            const auto& receipt = block.receipts[i];
            // The sender of a failed transaction does not rely on it.
            if (!ledger::is_transaction(receipt) || receipt.status != contract::Status::applied)
                continue;
            if (!known.contains(receipt.id)) add(height, block.content.entries[i]);
            ++count;
        }
        note_progress_();
    }
    std::ranges::stable_sort(transactions_, {}, &Transaction::height);
    write();
    return count;
}

void AbandonedFile::remove_final(const chain::ValidBlock& final) {
    // No block contains a transaction that was signed after its time.
    const auto oldest = std::ranges::min_element(transactions_, {}, &Transaction::iat)->iat;
    std::set<base::EntryId> ids;
    for (const auto& transaction : transactions_) ids.insert(transaction.id);
    for (auto height = final.height(); height > searched_; --height.value) {
        const auto block = final.block_at(height);
        if (block.header().iat < oldest) break;
        for (const auto& receipt : block.receipts) ids.erase(receipt.id);
        note_progress_();
    }
    searched_ = final.height();
    has_changed_ |= std::erase_if(transactions_, [&](const Transaction& transaction) {
                        return !ids.contains(transaction.id);
                    }) > 0;
}

std::vector<engine::TransactionRestored> AbandonedFile::take_due(const engine::View& view) {
    std::vector<engine::TransactionRestored> due;
    if (empty() || view.missing_pin || view.is_catching_up || view.pauses.any()) return due;
    if (view.final->height() > searched_) remove_final(*view.final);
    update(view.lost);
    std::set<base::EntryId> lost;
    for (const auto& each : *view.lost) lost.insert(each->id);
    std::size_t pending_count = 0;
    std::size_t lost_count = 0;
    std::size_t bytes = 0;
    for (const auto& [height, token, id, iat] : transactions_) {
        if (view.tip->find_entry(id) != nullptr) continue;
        if (pending_count == kRestoredPendingMax || lost_count == kRestoredLostMax ||
            (bytes += token.size()) > kRestoredBytesMax)
            break;
        ++(lost.contains(id) ? lost_count : pending_count);
        if (!lost.contains(id) && view.pending.find(id.hash) == nullptr)
            due.push_back({token, true, height, true});
    }
    return due;
}

std::set<base::EntryId> AbandonedFile::ids() const {
    std::set<base::EntryId> ids;
    for (const auto& transaction : transactions_) ids.insert(transaction.id);
    return ids;
}

void AbandonedFile::update(const std::shared_ptr<const engine::LostList>& lost) {
    if (!empty() && std::exchange(lost_, lost) != lost) {
        std::set<base::EntryId> sent_again;
        for (const auto& each : *lost)
            if (each->sent_again) sent_again.insert(each->id);
        has_changed_ |= std::erase_if(transactions_, [&](const Transaction& transaction) {
                            return sent_again.contains(transaction.id);
                        }) > 0;
    }
    if (has_changed_) has_changed_ = !base::write_if_space([this] { write(); });
}

void AbandonedFile::write() const {
    if (empty()) return dir_.remove_file(kAbandonedFile);
    std::string text;
    for (const auto& transaction : transactions_)
        text.append(std::to_string(transaction.height.value) + ' ').append(transaction.token) +=
            '\n';
    dir_.write_file(kAbandonedFile, text, 0600);
}

}  // namespace node
