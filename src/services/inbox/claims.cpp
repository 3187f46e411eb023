// SPDX-License-Identifier: Apache-2.0
#include "inbox/claims.hpp"

#include <algorithm>
#include <ranges>

#include "api/records/old_blocks.hpp"
#include "inbox/mark.hpp"
#include "ledger/members.hpp"

namespace inbox {

bool Claims::follow(const engine::View& node) {
    const auto final = node.final->height();
    if (files_.entries().empty()) {
        checked_ = final;
        claims_.clear();
        return true;
    }
    if (checked_.next() < api::first_with_receipts(*node.tip)) return false;
    for (api::LimitedBlocks blocks{*node.tip}; checked_ < final; checked_ = checked_.next()) {
        const auto* block = blocks.read(checked_.next());
        if (block == nullptr) return false;
        delete_accepted(*block);
    }
    drop_ended(node);
    // A refusal counts only in a final block, so the receipts of these do not matter.
    for (const auto* block = node.tip.get();
         block != nullptr && block->height() > final && block->id() != searched_tip_;
         block = block->parent.get())
        for (std::size_t i = 0; i < block->receipts.size(); ++i)
            add_if_marked(block->content.entries.at(i), block->receipts[i].sender);
    searched_tip_ = node.tip->id();
    node.pending.for_each([this](const base::Hash&, const engine::PendingTransaction& pending) {
        add_if_marked(pending.token, pending.wallet);
    });
    return true;
}

void Claims::delete_accepted(const chain::ExecutedBlock& block) {
    for (std::size_t i = 0; i < block.receipts.size(); ++i) {
        const auto& receipt = block.receipts[i];
        if (receipt.status != contract::Status::applied) continue;
        const auto entry = find_marked(block.content.entries.at(i), receipt.sender);
        if (!entry) continue;
        Closing closing{Closing::Outcome::accepted, block.header().iat};
        for (const auto& [key, value] : receipt.changes)
            if (value) closing.written.push_back(key);
        files_.remove([&](const auto& number, base::Time) { return number == entry->number; },
                      checked_, closing);
    }
}

void Claims::drop_ended(const engine::View& node) {
    std::erase_if(claims_, [&](const auto& item) {
        const Claim& claim = item.second.claim;
        if (ledger::last_seq(node.final->state, claim.wallet).seq >= claim.seq) return true;
        if (node.tip->find_entry(claim.id) != nullptr) return false;
        return *claim.is_refused || claim.exp < node.now ||
               std::ranges::any_of(
                   *node.lost, [&](const auto& lost) { return lost->id == claim.id; });
    });
}

void Claims::add_if_marked(std::string_view token, const base::WalletId& wallet) {
    if (const auto entry = find_marked(token, wallet))
        if (const auto tx = ledger::parse_tx(token))
            add(entry->number, {tx->id, wallet, tx->seq, tx->exp});
}

std::set<std::string> Claims::list_claimed() const {
    std::set<std::string> numbers;
    for (const auto& one : claims_ | std::views::values) numbers.insert(one.number);
    return numbers;
}

EntryPtr Claims::find_marked(std::string_view token, const base::WalletId& wallet) const {
    const auto mark = find_mark(token);
    const auto entry = mark ? files_.find(mark->number) : nullptr;
    return entry && make_mark(entry->secret, wallet) == mark->text ? entry : nullptr;
}

bool Claims::has_rival(const std::string& number, const Claim& claim) const {
    return std::ranges::any_of(claims_ | std::views::values, [&](const ClaimedEntry& other) {
        return other.number == number &&
               (other.claim.wallet != claim.wallet || other.claim.seq != claim.seq);
    });
}

void Claims::add(const std::string& number, const Claim& claim) {
    claims_.emplace(claim.id, ClaimedEntry{number, claim});
}

}  // namespace inbox
