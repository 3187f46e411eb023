// SPDX-License-Identifier: Apache-2.0
#include "api/access/kept_secrets.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace api {

bool KeptSecrets::add(std::string_view ticket, KeptSecret kept) {
    auto own = secrets_ | std::views::filter(
                              [&](const auto& one) { return one.second.wallet == kept.wallet; });
    if (std::cmp_greater_equal(std::ranges::distance(own), kOfWalletMax))
        secrets_.erase(std::ranges::min_element(own, {}, [](const auto& one) {
                           return one.second.expires;
                       }).base());
    if (secrets_.size() >= kCountMax) return false;
    secrets_.emplace(base::sha256(ticket), std::move(kept));
    return true;
}

KeptSecret* KeptSecrets::find(std::string_view ticket) {
    const auto found = secrets_.find(base::sha256(ticket));
    return found == secrets_.end() ? nullptr : &found->second;
}

void KeptSecrets::forget(const std::function<bool(const KeptSecret&)>& is_named) {
    std::erase_if(secrets_, [&](const auto& one) { return is_named(one.second); });
}

void KeptSecrets::forget_expired(base::Time now) {
    if (now == checked_) return;
    const bool is_set_back = now.seconds < checked_.seconds - 60;
    checked_ = now;
    forget([&](const KeptSecret& kept) {
        return is_set_back || now >= kept.expires ||
               now.seconds - kept.deposited.seconds >= kSecondsMax;
    });
}

}  // namespace api
