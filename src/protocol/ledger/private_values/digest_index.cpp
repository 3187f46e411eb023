// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/digest_index.hpp"

#include <algorithm>
#include <utility>

#include "ledger/apply.hpp"
#include "ledger/private_values/index_editor.hpp"
#include "ledger/private_values/index_entries.hpp"
#include "ledger/private_values/record_periods.hpp"

namespace ledger {

void DigestIndex::apply(const base::EntryId& transaction, std::span<const DigestChange> changes,
                        base::Time time, const base::WalletId& sender) {
    Editor editor{*this, {}, time};
    editor.apply(transaction, changes, sender);
    if (const auto added = editor.take_entries()) unsaved_ = unsaved_.with(added);
}

void DigestIndex::add_block(base::Height height, base::Time time,
                            const std::vector<Receipt>& receipts, const State& after) {
    Editor editor{*this, height, time};
    // Without trails, there is no port that could erase a kept value.
    const bool keeps_values = after.get(trails_beginning_key()).has_value();
    for (const auto& receipt : receipts) {
        if (keeps_values) editor.read_contracts(receipt.changes);
        editor.apply(receipt.id, receipt.digests, receipt.sender);
    }
    for (const auto& receipt : receipts)
        for (const auto& change : receipt.digests) editor.keep_unchanged(change, after);
    add_entries(editor.take_entries());
}

DigestIndex DigestIndex::moved_onto(DigestIndex parent) const {
    parent.add_entries(last_block_);
    return parent;
}

void DigestIndex::add_entries(std::shared_ptr<const Entries> added) {
    last_block_ = std::move(added);
    if (last_block_) unsaved_ = unsaved_.with(last_block_);
}

std::string DigestIndex::encode_last_block() const {
    return last_block_ ? digest_entries::write_entries(*last_block_) : std::string{};
}

void DigestIndex::for_each_entry(std::string_view bytes, const EntryVisitor& visit) {
    digest_entries::read_entries(bytes, [&](const base::Hash& key, std::string_view entry) {
        visit(key, entry, digest_entries::is_value(entry));
    });
}

std::string DigestIndex::find_entry(const base::Hash& key) const {
    searches_.add();
    if (const auto* entry = unsaved_.find(key)) return *entry;
    return saved_ ? saved_->find(key) : std::string{};
}

std::optional<PrivateValue> DigestIndex::find(const ValueId& id) const {
    return digest_entries::decode_value(find_entry(id.hash));
}

std::optional<ValueId> DigestIndex::find_id(const RecordKey& record,
                                            std::string_view digest) const {
    return digest_entries::id_unless_ended(RecordPeriods{*this, record}.find_last(digest));
}

std::optional<ValueId> DigestIndex::find_id(const RecordKey& record, std::string_view digest,
                                            base::Height height) const {
    return RecordPeriods{*this, record}.find_id(digest, height);
}

std::vector<ValueId> DigestIndex::list_kept(const RecordKey& record,
                                            std::string_view member) const {
    const auto key = digest_entries::kept_list_key(record, member);
    std::vector<ValueId> ids;
    for (auto left = digest_entries::decode_kept_list(find_entry(key)).end; left > 0; --left)
        ids.push_back(digest_entries::decode_kept_value(
                          find_entry(digest_entries::numbered_key(key, left - 1)))
                          .id);
    return ids;
}

std::vector<ValueId> DigestIndex::list_values(const ValueId& from, std::size_t max) const {
    auto ids = saved_ ? saved_->list_values(from, max) : std::vector<ValueId>{};
    const auto saved = ids.size();
    for (const auto* leaf = unsaved_.lower_bound(from.hash); leaf && ids.size() - saved < max;
         leaf = unsaved_.upper_bound(leaf->first))
        if (digest_entries::is_value(leaf->second)) ids.push_back({leaf->first});
    std::ranges::inplace_merge(ids, ids.begin() + static_cast<std::ptrdiff_t>(saved));
    ids.erase(std::ranges::unique(ids).begin(), ids.end());
    ids.resize(std::min(ids.size(), max));
    return ids;
}

}  // namespace ledger
