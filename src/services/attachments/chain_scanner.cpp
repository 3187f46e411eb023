// SPDX-License-Identifier: Apache-2.0
#include "attachments/chain_scanner.hpp"

namespace attachments {

namespace {

// A batch ends after about this many records.  The index needs longer for a file.
constexpr std::int64_t kScanWork = 20'000;
constexpr std::int64_t kWorkOfBlock = 20;
constexpr std::int64_t kWorkOfFile = 40;
// The blocks that a start reads again stay in the cache of decoded blocks.
constexpr std::int64_t kUnsavedWorkMax = 2'000;

bool has_block(const chain::ValidBlock& tip, base::Height height, const base::BlockId& id) {
    return height <= tip.height() && tip.id_at(height) == id;
}

/// Returns nullopt for a mere copy of a digest, which keeps no value alive.
std::optional<base::ValueId> find_secret(const chain::ValidBlock& tip, base::Height height,
                                         const ledger::Receipt& receipt,
                                         const ledger::RecordKey& record,
                                         const std::string& digest) {
    if (const auto id = tip.digests.find_id(record, digest, height)) return id;
    const auto id = ledger::value_id(receipt.id, digest);  // the same block may have moved it
    return tip.digests.find(id) ? std::optional{id} : std::nullopt;
}

void add_removed_digests(const chain::ValidBlock& tip, const ledger::DigestChange& change,
                         std::vector<std::string>& digests) {
    if (change.kind == ledger::DigestChange::Kind::removed) digests.push_back(change.digest);
    if (change.kind != ledger::DigestChange::Kind::erased) return;
    for (const auto& id : tip.digests.list_kept(change.record, change.member))
        digests.push_back(tip.digests.find(id).value().digest);
}

}  // namespace

Findings ChainScanner::scan(const chain::ValidBlock& tip, const chain::ValidBlock& final) {
    Findings findings;
    work_left_ = kScanWork;
    if (tip.first_height().value > 0 && !is_after_snapshot_) {
        is_after_snapshot_ = true;
        position_ = {final.height(), final.id()};
        snapshot_ = final.state;
    }
    if (snapshot_) scan_snapshot(findings);
    findings.has_left_chain = position_ && !has_block(tip, position_->height, position_->id);
    auto height = position_ && !findings.has_left_chain ? position_->height : base::Height{0};
    while (work_left_ > 0 && height < final.height()) {
        height = height.next();
        scan_block(tip, height, !is_after_snapshot_, findings);
    }
    position_ = {height, tip.id_at(height)};
    unsaved_work_ += kScanWork - work_left_;

    later_blocks_.erase(later_blocks_.begin(), later_blocks_.upper_bound(height));
    while (!later_blocks_.empty() &&
           !has_block(tip, later_blocks_.rbegin()->first, later_blocks_.rbegin()->second))
        later_blocks_.erase(std::prev(later_blocks_.end()));
    if (height >= final.height() && !later_blocks_.empty()) height = later_blocks_.rbegin()->first;
    while (work_left_ > 0 && height < tip.height()) {
        height = height.next();
        scan_block(tip, height, false, findings);
        later_blocks_[height] = tip.id_at(height);
    }
    is_current_ = !snapshot_ && height == tip.height();
    findings.must_save_position = !findings.namings.empty() || unsaved_work_ >= kUnsavedWorkMax;
    if (findings.must_save_position) unsaved_work_ = 0;
    return findings;
}

void ChainScanner::scan_snapshot(Findings& findings) {
    bool is_complete = true;
    snapshot_.value().for_each_from(
        ledger::RecordKey{next_record_}, [&](auto collection, auto key, auto text) {
            if (work_left_-- <= 0) {
                next_record_ = {std::string{collection}, std::string{key}};
                return is_complete = false;
            }
            for (auto& value : find_file_values(text)) {
                findings.namings.push_back({std::move(value)});
                work_left_ -= kWorkOfFile;
            }
            return true;
        });
    if (is_complete) snapshot_.reset();
}

void ChainScanner::scan_block(const chain::ValidBlock& tip, base::Height height, bool is_final,
                              Findings& findings) {
    work_left_ -= kWorkOfBlock;
    const auto block = tip.block_at(height);
    for (const auto& receipt : block.receipts) {
        work_left_ -= std::ssize(receipt.changes);
        for (const auto& change : receipt.digests)
            if (is_final) add_removed_digests(tip, change, findings.removed_digests);
        for (const auto& [record, text] : receipt.changes) {
            if (!text) continue;
            for (auto& value : find_file_values(*text)) {
                work_left_ -= kWorkOfFile;
                Naming naming{std::move(value), is_final};
                if (const auto& digest = naming.value.digest;
                    !digest.empty() && !is_after_snapshot_) {
                    naming.secret = find_secret(tip, height, receipt, record, digest);
                    if (!naming.secret) continue;
                }
                if (const auto sender = ledger::find_wallet(tip.state, receipt.sender))
                    naming.organisation = sender->organisation();
                findings.namings.push_back(std::move(naming));
            }
        }
    }
}

}  // namespace attachments
