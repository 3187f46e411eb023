// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/event.hpp"
#include "engine/peers/scheduler.hpp"

namespace engine {

/// Collects the effects of one step of the engine, and what the step has cost.
class Outbox {
  public:
    /// Resets the cost.
    void begin_step(base::Time now);
    /// Removes and returns the effects in the order in which they were added, and then the replies.
    /// So a client that gets a reply finds its change in the view.
    Effects take();

    void add(Effect effect) { effects_.push_back(std::move(effect)); }
    void reply(Ticket ticket, Answer answer);
    void log(std::string text) { add(LogLine{std::move(text)}); }
    void send(wire::PeerId peer, const wire::Message& message);
    void send_each(const std::vector<wire::PeerId>& peers, const wire::Message& message);
    /// Like `send`, for a message that anyone may read in a closed network too.
    void send_to_stranger(wire::PeerId peer, const wire::Message& message);
    /// From now on, `take` drops all other messages to peers that are not members by then.
    void close(std::function<bool(wire::PeerId)> is_member) { is_member_ = std::move(is_member); }
    /// Like send_each, for a message that slow peers need not get.
    void push_each(const std::vector<wire::PeerId>& peers, const wire::Message& message);

    [[nodiscard]] Work& work() { return work_; }
    [[nodiscard]] const Work& work() const { return work_; }

    /// `jotchain status` shows the last refusal, so it remains after the step.
    void remember_refusal(const base::Refusal& why, std::string what);
    [[nodiscard]] const std::optional<LastRefusal>& last_refusal() const { return last_refusal_; }

  private:
    void drop_messages_to_strangers();

    std::function<bool(wire::PeerId)> is_member_;  // empty in an open network
    std::vector<std::size_t> public_effects_;      // positions in `effects_`, ascending
    base::Time now_;
    Effects effects_;
    Effects replies_;
    Work work_;
    std::optional<LastRefusal> last_refusal_;
};

}  // namespace engine
