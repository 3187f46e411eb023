// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <utility>

#include "engine/event.hpp"

namespace node {

/// Limits drafts of blocks to a tenth of the loop thread's time.  A draft executes the pending
/// transactions, so under load it would otherwise keep the node from validating and voting.
///
/// Within this limit, a new transaction enters a draft after half a block interval at the latest.
/// This works because a draft is never larger than what can be repeated that often: the budget
/// learns from each draft how long a unit of gas takes.
///
/// A draft that becomes a block is not wasted, because the node does not execute that block again.
/// So each own block fills a reserve of half an interval, from which the first drafts on later tips
/// are paid.  They can then take the whole pool.  A draft is kept for ten times as long as it took,
/// so under load there is about one for each block.
///
/// Times are those of the loop thread: its CPU time and the time that it spent waiting for events.
class DraftBudget {
  public:
    using Duration = std::chrono::nanoseconds;

    /// Returns the gas that the requested draft may use, or nullopt if it is too early for it.  The
    /// first draft on a new tip is always allowed, because the miner has no other work, but it may
    /// be a small one.
    std::optional<std::int64_t> gas_for(const engine::RequestDraft& request, Duration now);
    /// Records how long a draft took, and how much gas its transactions used.
    void spend(std::int64_t gas, Duration took);
    /// Fills the reserve.
    void block_mined();

  private:
    [[nodiscard]] std::int64_t gas_in(Duration time) const;

    Duration credit_ = std::chrono::hours{1};  // limited by the first call
    Duration limit_{};                         // of the credit, and of the debt
    Duration credited_until_{};                // time up to which the credit was increased
    Duration reserve_{};
    Duration kept_until_{};        // only a new tip replaces the last draft earlier
    bool is_first_draft_ = false;  // the last request was for a new tip
    double gas_per_ns_ = 0.05;
};

/// Makes the drafts that the engine requests, as soon as the budget allows them.  Only the loop
/// thread may use this class.
class DraftTimer {
  public:
    void request(const engine::RequestDraft& what) { request_ = what; }
    void cancel() { request_.reset(); }
    void block_mined() {
        cancel();
        budget_.block_mined();
    }
    /// Calls `make` with the gas that the draft may use, if one was requested and may be made now.
    template <class Make>
    void draft(const Make& make) {
        if (!request_) return;
        const auto begun = now();
        const auto gas = budget_.gas_for(*request_, begun);
        if (!gas) return;
        const auto used = std::min(*gas, std::exchange(request_, std::nullopt)->gas);
        make(*gas);
        budget_.spend(used, now() - begun);
    }
    /// Calls `wait`, which waits for the next event, and measures the time.
    template <class Wait>
    auto wait(const Wait& wait) {
        const auto begun = std::chrono::steady_clock::now();
        auto event = wait();
        waited_ += std::chrono::steady_clock::now() - begun;
        return event;
    }

  private:
    /// Returns the CPU time of the thread plus the time that it has waited for events.  The time in
    /// which the thread waited for a CPU does not count.
    [[nodiscard]] DraftBudget::Duration now() const;

    std::optional<engine::RequestDraft> request_;
    DraftBudget budget_;
    DraftBudget::Duration waited_{};
};

}  // namespace node
