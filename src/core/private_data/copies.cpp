// SPDX-License-Identifier: Apache-2.0
#include "private_data/copies.hpp"

#include <algorithm>

namespace private_data {

namespace {

constexpr std::size_t kRecipientsMax = 8;

}  // namespace

bool CopyCheck::counts(const Copy& copy, const ledger::PrivateValue& value) {
    if (situation_.now.seconds >= copy.confirmed.seconds + kConfirmedSeconds ||
        !has_keeper(copy, value))
        return false;
    if (copy.kind != Copy::Kind::deposit) return true;
    const auto opener = readers_.find(copy.opener, situation_);
    return opener && may_give(own_wallet_, *opener->wallet, value) && outlives_this_disk(*opener);
}

bool CopyCheck::has_keeper(const Copy& copy, const ledger::PrivateValue& value) {
    const auto [known, is_new] = keepers_.try_emplace(copy.keeper);
    auto& keeper = known->second;
    if (is_new) keeper = ledger::find_wallet(situation_.tip->state, copy.keeper);
    return keeper && !keeper->revoked &&
           (copy.kind != Copy::Kind::reader || may_give(own_wallet_, *keeper, value));
}

std::vector<const Readers::Reader*> CopyCheck::recipients(const ledger::PrivateValue& value) {
    if (!candidates_) {
        candidates_ = readers_.all(situation_);
        // This node is a recipient even without a known backup: its operator may have another copy.
        std::ranges::stable_sort(*candidates_, {}, [this](const Readers::Reader& reader) {
            if (reader.id == own_) return has_backup_ ? 0 : 2;
            return outlives_this_disk(reader) ? 1 : 3;
        });
    }
    std::vector<const Readers::Reader*> chosen;
    for (const auto& reader : *candidates_)
        if (chosen.size() < kRecipientsMax && may_give(own_wallet_, *reader.wallet, value))
            chosen.push_back(&reader);
    return chosen;
}

bool CopyCheck::outlives_this_disk(const Readers::Reader& reader) const {
    if (reader.id == own_) return has_backup_;
    return situation_.now.seconds < reader.signed_at.seconds + kConfirmedSeconds;
}

}  // namespace private_data
