// SPDX-License-Identifier: Apache-2.0
#include "private_data/deposits.hpp"

#include <utility>

namespace private_data {

bool Deposits::add(const wire::PrivateItem& item, const base::WalletId& from, base::Time now,
                   bool is_kept) {
    const auto old = store_.items().find(deposit_key(item.id, item.reader, from));
    if (old && store_.read(*old)) {
        if (now.seconds < old->received.seconds + kDepositSeconds / 2) return true;
        store_.erase(*old);
    }
    const auto line_bytes = (std::ssize(item.text) * 33 / 32) + 200;
    if (bytes_of(from) + line_bytes > (is_kept ? kept_limit() : limit_)) return false;
    store_.add(Content::of_deposit(item, from, now));
    return true;
}

void Deposits::sweep(const Item& deposit, const Situation& situation) {
    const auto content = store_.read_content(deposit);
    if (!content) return;
    const auto is_kept = [&] {
        const auto value = situation.find_used(content->id);
        return value && value->removed;
    };
    if ((bytes_of(deposit.depositor) > kept_limit() && is_kept()) ||
        situation.now.seconds >= deposit.received.seconds + kDepositSeconds ||
        must_delete(content->id, content->origin, *situation.tip, *situation.final, situation.now))
        store_.erase_with_note(deposit);
}

std::vector<wire::PrivateItem> Deposits::find(const ValueId& id, const wire::ReaderId& reader) {
    std::vector<wire::PrivateItem> items;
    for (const auto& deposit : store_.items().find_group(first_deposit_key(id, reader)))
        if (auto content = store_.read_content(deposit))
            items.push_back({id, content->origin.transaction, reader, std::move(content->text)});
    return items;
}

std::int64_t Deposits::bytes_of(const base::WalletId& wallet) const {
    const auto& deposited = store_.totals().deposited_bytes;
    return deposited.contains(wallet) ? deposited.at(wallet) : 0;
}

DepositUse Deposits::describe_use() const {
    DepositUse use{limit_, {}};
    for (const auto& [wallet, bytes] : store_.totals().deposited_bytes)
        if (bytes > limit_ / 5 * 4) use.largest.emplace(wallet, bytes);
    return use;
}

}  // namespace private_data
