// SPDX-License-Identifier: Apache-2.0
#include "sign_on/provider_health.hpp"
#include "base/waits.hpp"

#include <utility>

namespace sign_on {

void ProviderHealth::note_check(std::string failure) {
    const std::scoped_lock lock{mutex_};
    if (failure.empty() && !failed_check_.empty()) outage_ = {};
    if (mistake_ == failed_check_) mistake_.clear();
    failed_check_ = std::move(failure);
}

void ProviderHealth::note_success() {
    const std::scoped_lock lock{mutex_};
    mistake_.clear();
    outage_ = {};
}

void ProviderHealth::note_failure(const oidc::Failure& failure, base::Time now) {
    const std::scoped_lock lock{mutex_};
    if (failure.kind == oidc::Failure::Kind::misconfigured)
        mistake_ = failure.reason;
    else
        outage_ = {failure.reason,
                   now < outage_.until ? outage_.failures + 1 : 1,
                   {now.seconds + kOutageSeconds}};
}

void ProviderHealth::note_new_secret() {
    const std::scoped_lock lock{mutex_};
    mistake_.clear();
}

std::string ProviderHealth::find_problem(base::Time now) const {
    const std::scoped_lock lock{mutex_};
    if (!failed_check_.empty()) return failed_check_;
    if (!mistake_.empty()) return mistake_;
    return outage_.failures >= kOutageFailures &&
                   base::is_waiting_until(outage_.until, kOutageSeconds, now)
               ? outage_.reason
               : "";
}

}  // namespace sign_on
