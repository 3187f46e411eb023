// SPDX-License-Identifier: Apache-2.0
#include "node/serving/transaction_waits.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "api/records/entry_search.hpp"
#include "api/records/old_blocks.hpp"

namespace node {

namespace {

void answer_waiter(const TransactionWaits::Waiter& waiter,
                   const std::shared_ptr<const engine::View>& view) {
    if (!api::is_in_memory(*view, waiter.id)) return waiter.respond_if_unknown();
    waiter.respond(http::Reply{std::function<api::Response()>{[view, id = waiter.id] {
        const auto* position = view->tip->find_entry(id);
        return api::answer_if_readable([&] {
            return api::answer_transaction(
                *view, id, position == nullptr ? std::nullopt : std::optional{*position});
        });
    }}});
}

}  // namespace

TransactionWaits::TransactionWaits(const base::Latest<engine::View>& view, IsCopying is_copying)
    : view_{view}, is_copying_{std::move(is_copying)} {
    worker_.start({"waits", [this](const std::stop_token&) { return expire_waits(); }});
}

bool TransactionWaits::is_over(const engine::View& view, const Waiter& waiter) const {
    return api::is_wait_over(view, waiter.id, waiter.goal) &&
           (waiter.goal == api::WaitGoal::block || !is_copying_ || !is_copying_(view, waiter.id));
}

bool TransactionWaits::has_slot(const std::string& client) const {
    const auto own = std::ranges::count_if(
        waiters_, [&](const auto& entry) { return entry.second.client == client; });
    return waiters_.size() < kWaitsMax && std::cmp_less(own, kWaitsPerAddressMax);
}

std::optional<TransactionWaits::Ticket> TransactionWaits::add(Waiter waiter) {
    std::unique_lock lock{mutex_};
    // The view is read under the lock, so `update` finds the waiter for each later one.
    const auto view = view_.get();
    if (view == nullptr) return std::nullopt;  // the API has closed, and with it the connection
    if (is_stopped_ || !has_slot(waiter.client) || is_over(*view, waiter)) {
        lock.unlock();
        answer_waiter(waiter, view);
        return std::nullopt;
    }
    if (waiter.deadline < next_expiry_) {
        next_expiry_ = waiter.deadline;
        worker_.wake();
    }
    waiters_.emplace(next_ticket_, std::move(waiter));
    return next_ticket_++;
}

void TransactionWaits::cancel(Ticket ticket) {
    const std::scoped_lock lock{mutex_};
    waiters_.erase(ticket);
}

void TransactionWaits::update() { answer_if(std::bind_front(&TransactionWaits::is_over, this)); }

void TransactionWaits::stop() {
    {
        const std::scoped_lock lock{mutex_};
        is_stopped_ = true;
    }
    worker_.stop();
    answer_if([](const engine::View&, const Waiter&) { return true; });
}

void TransactionWaits::answer_if(
    const std::function<bool(const engine::View&, const Waiter&)>& is_due) {
    std::vector<Waiter> due;
    std::unique_lock lock{mutex_};
    if (waiters_.empty()) return;
    const auto view = view_.get();
    for (auto at = waiters_.begin(); at != waiters_.end();) {
        if (is_due(*view, at->second))
            due.push_back(std::move(waiters_.extract(at++).mapped()));
        else
            ++at;
    }
    lock.unlock();
    for (const auto& waiter : due) answer_waiter(waiter, view);
}

os::Worker::Pause TransactionWaits::expire_waits() {
    const auto now = Time::clock::now();
    answer_if([now](const engine::View&, const Waiter& waiter) { return waiter.deadline <= now; });
    const std::scoped_lock lock{mutex_};
    next_expiry_ = now + std::chrono::hours{24};
    for (const auto& [ticket, waiter] : waiters_)
        next_expiry_ = std::min(next_expiry_, waiter.deadline);
    return {{}, os::time_until(next_expiry_)};
}

}  // namespace node
