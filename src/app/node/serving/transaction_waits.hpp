// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "api/records/transaction_wait.hpp"
#include "base/latest.hpp"
#include "http/http_server.hpp"
#include "os/worker.hpp"

namespace node {

/// Keeps the requests that wait for a transaction, and answers them.  Any thread may call it.
///
/// The thread that publishes a view also ends the waits, because waking another thread would delay
/// them.  That costs it a lookup for each request, and only if the chain has changed.  The threads
/// of the HTTP server write the responses.  One thread ends the waits whose time is over.
class TransactionWaits {
  public:
    using Time = std::chrono::steady_clock::time_point;
    using Ticket = std::uint64_t;

    /// Each request holds a connection, and a quarter of them must remain for other requests.
    static constexpr std::size_t kWaitsMax = api::kHttpConnectionsMax * 3 / 4;
    static constexpr std::size_t kWaitsPerAddressMax = api::kHttpConnectionsPerAddressMax * 3 / 4;

    struct Waiter {
        base::EntryId id;
        api::WaitGoal goal = api::WaitGoal::final;
        Time deadline;
        std::string client;  // its address
        http::Respond respond;
        /// Responds instead if the wait ends while the view lacks the transaction.
        std::function<void()> respond_if_unknown;
    };

    /// Returns true while the files of a transaction are copied to a second node.
    using IsCopying = std::function<bool(const engine::View&, const base::EntryId&)>;

    explicit TransactionWaits(const base::Latest<engine::View>& view, IsCopying is_copying = {});

    /// Responds at once, and returns nullopt, if the wait is over, if too many requests wait, or
    /// after `stop`.
    std::optional<Ticket> add(Waiter waiter);
    /// Forgets a request that has got another response.
    void cancel(Ticket ticket);
    /// Call this after each new view that may end waits (api::may_end_waits).
    void update();
    /// Answers all requests with the present state.  Afterwards, no other thread uses a waiter.
    void stop();

  private:
    using Waiters = std::map<Ticket, Waiter>;

    [[nodiscard]] bool has_slot(const std::string& client) const;
    [[nodiscard]] bool is_over(const engine::View& view, const Waiter& waiter) const;
    void answer_if(const std::function<bool(const engine::View&, const Waiter&)>& is_due);
    os::Worker::Pause expire_waits();

    const base::Latest<engine::View>& view_;
    IsCopying is_copying_;
    std::mutex mutex_;  // guards the next four members
    Waiters waiters_;
    Ticket next_ticket_ = 0;
    Time next_expiry_ = Time::max();  // at or before the first deadline
    bool is_stopped_ = false;
    os::Worker worker_;
};

}  // namespace node
