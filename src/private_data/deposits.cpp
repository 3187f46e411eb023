// SPDX-License-Identifier: Apache-2.0
#include "private_data/deposits.hpp"

namespace private_data {

using base::Json;

base::Hash Deposits::Key::hash() const {
    return base::sha256_of({base::view(id.hash), base::view(reader.hash), base::view(from.hash)});
}

void Deposits::restore(const Json& saved) {
    const auto hash = [&](const char* name) {
        return *base::hash_from_hex(*saved.find(name)->string());
    };
    put({{hash("id")}, {hash("reader")}, {hash("from")}},
        {{{hash("transaction")}, {*saved.find("received")->integer()}},
         *saved.find("deposit")->string()});
}

bool Deposits::add(const wire::PrivateItem& item, const base::WalletId& from, base::Time now,
                   Writes& writes) {
    const Key key{item.id, item.reader, from};
    const Deposit deposit{{item.transaction, now}, item.text};
    if (const auto old = deposits_.find(key); old != deposits_.end()) {
        if (now.seconds < old->second.origin.received.seconds + kDepositSeconds / 2) return true;
        bytes_[from] -= old->second.bytes();
        deposits_.erase(old);
    }
    if (bytes_[from] + deposit.bytes() > limit_) return false;
    put(key, deposit);
    writes.emplace_back(key.hash(),
                        base::write_json(Json::object({{"deposit", item.text},
                                                       {"from", from.hex()},
                                                       {"id", item.id.hex()},
                                                       {"reader", item.reader.hex()},
                                                       {"received", now.seconds},
                                                       {"transaction", item.transaction.hex()}})));
    return true;
}

DepositUse Deposits::describe_use() const {
    DepositUse use{limit_, {}};
    for (const auto& [wallet, bytes] : bytes_)
        if (bytes > limit_ / 5 * 4) use.largest.emplace(wallet, bytes);
    return use;
}

void Deposits::put(const Key& key, const Deposit& deposit) {
    if (deposits_.emplace(key, deposit).second) bytes_[key.from] += deposit.bytes();
}

void Deposits::sweep(const Situation& situation, Writes& writes) {
    constexpr int kDepositsPerSweep = 2'000;
    auto next = deposits_.lower_bound(next_swept_);
    for (int left = kDepositsPerSweep; left > 0 && next != deposits_.end(); --left) {
        const auto here = next++;
        const auto& [key, deposit] = *here;
        if (situation.now.seconds < deposit.origin.received.seconds + kDepositSeconds &&
            !must_delete(key.id, deposit.origin, *situation.tip, *situation.final, situation.now))
            continue;
        writes.emplace_back(key.hash(), std::nullopt);
        bytes_[key.from] -= deposit.bytes();
        deposits_.erase(here);
    }
    next_swept_ = next == deposits_.end() ? Key{} : next->first;
}

std::vector<wire::PrivateItem> Deposits::find(const ValueId& id,
                                              const wire::ReaderId& reader) const {
    std::vector<wire::PrivateItem> items;
    for (auto at = deposits_.lower_bound({id, reader, {}});
         at != deposits_.end() && at->first.id == id && at->first.reader == reader; ++at)
        items.push_back({id, at->second.origin.transaction, reader, at->second.jwe});
    return items;
}

}  // namespace private_data
