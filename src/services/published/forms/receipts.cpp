// SPDX-License-Identifier: Apache-2.0
#include "published/forms/receipts.hpp"

#include <utility>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "os/random.hpp"

namespace published {

namespace {

constexpr std::size_t kTicketRandomBytes = 32;

}  // namespace

Receipts::Receipts() : process_id_{os::random_bytes(kTicketRandomBytes)} {}

std::string Receipts::make_stamp(const std::string& fingerprint) const {
    return base::base64url(base::view(base::sha256(process_id_ + fingerprint))) + ':';
}

std::string Receipts::make_ticket(const std::string& fingerprint) const {
    return make_stamp(fingerprint) + base::base64url(os::random_bytes(kTicketRandomBytes));
}

bool Receipts::is_current(const std::string& ticket, const std::string& fingerprint) const {
    return ticket.starts_with(make_stamp(fingerprint));
}

std::optional<std::string> Receipts::find_number(const std::string& digest) const {
    const std::scoped_lock lock{mutex_};
    return numbers_.contains(digest) ? std::optional{numbers_.at(digest)} : std::nullopt;
}

bool Receipts::await(const std::string& digest, Listener listener) {
    std::unique_lock lock{mutex_};
    if (!numbers_.contains(digest)) {
        auto& listeners = waiting_[digest];
        listeners.push_back(std::move(listener));
        return listeners.size() == 1;
    }
    const Outcome known{numbers_.at(digest)};
    lock.unlock();
    listener(known);
    return false;
}

void Receipts::finish(const std::string& digest, const Outcome& outcome) {
    std::unique_lock lock{mutex_};
    const auto listeners = waiting_.extract(digest);
    if (outcome) numbers_.emplace(order_.emplace_back(digest), *outcome);
    if (order_.size() > kNumbersMax) {
        numbers_.erase(order_.front());
        order_.pop_front();
    }
    lock.unlock();
    for (const auto& listener : listeners.mapped()) listener(outcome);
}

}  // namespace published
