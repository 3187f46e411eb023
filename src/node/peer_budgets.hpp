// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <chrono>
#include <optional>

#include "engine/budgets.hpp"

namespace node {

/// Limits the cost of answers to peers (see engine::Budgets), with the time of the steady clock.
/// Only the loop thread may use this class.
class PeerBudgets {
  public:
    void add(const wire::PeerUp& up) { budgets_.add_peer(up.peer, up.address_group, now()); }
    void remove(const wire::PeerDown& down) { budgets_.remove_peer(down.peer); }
    std::optional<engine::PeerMessage> receive(engine::PeerMessage message) {
        return budgets_.receive(std::move(message), now());
    }
    std::optional<engine::PeerMessage> next() { return budgets_.next(now()); }
    void charge(const engine::SendMessage& sent) {
        budgets_.charge(sent.peer, sent.bytes.size(), now());
    }
    /// Returns how long the loop may wait for events: until the next delayed request can be
    /// answered, but at most `max`.
    [[nodiscard]] std::chrono::milliseconds sleep(std::chrono::milliseconds max) const {
        const auto wait = budgets_.wait_ms(now());
        return wait ? std::min(max, std::chrono::milliseconds{*wait}) : max;
    }

  private:
    static std::int64_t now() {
        using namespace std::chrono;
        return duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count();
    }

    engine::Budgets budgets_;
};

}  // namespace node
