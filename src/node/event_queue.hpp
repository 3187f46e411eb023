// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "api/respond.hpp"
#include "miner/miner.hpp"
#include "wire/swarm.hpp"

namespace node {

/// A command from the HTTP API.  `respond` sends the answer to the client.
struct ApiCommand {
    api::Command command;
    std::function<void(engine::Answer)> respond;
};
struct StopRequest {};
using LoopEvent = std::variant<wire::SwarmEvent, miner::Solution, ApiCommand, StopRequest>;

inline constexpr std::size_t kQueueMax = 20'000;          // events
inline constexpr std::size_t kQueueBytesMax = 256 << 20;  // of gossip messages

/// Queue of events for the loop thread.  Any thread may push; only the loop thread pops.
class EventQueue {
  public:
    /// Returns false if the queue is full.  Only gossip messages and API commands can be rejected;
    /// all other events are always accepted.
    bool push(LoopEvent event) {
        const std::size_t bytes = message_bytes(event);
        {
            const std::scoped_lock lock{mutex_};
            const bool full = events_.size() >= kQueueMax || bytes_ + bytes > kQueueBytesMax;
            if (full && can_be_rejected(event)) return false;
            bytes_ += bytes;
            if (const auto* down = swarm_event<wire::PeerDown>(event)) closed_.insert(down->peer);
            events_.push_back(std::move(event));
        }
        not_empty_.notify_one();
        return true;
    }
    /// Waits for the next event.  Returns nullopt if none arrives within `timeout`.  Skips messages
    /// of a connection that has already been closed, because nobody waits for an answer to them.
    std::optional<LoopEvent> pop(std::chrono::milliseconds timeout) {
        const auto until = std::chrono::steady_clock::now() + timeout;
        std::unique_lock lock{mutex_};
        while (not_empty_.wait_until(lock, until, [this] { return !events_.empty(); })) {
            LoopEvent event{std::move(events_.front())};
            events_.pop_front();
            bytes_ -= message_bytes(event);
            if (!is_from_closed_connection(event)) return event;
        }
        return std::nullopt;
    }

  private:
    template <class Event>
    static const Event* swarm_event(const LoopEvent& event) {
        const auto* from_swarm = std::get_if<wire::SwarmEvent>(&event);
        return from_swarm ? std::get_if<Event>(from_swarm) : nullptr;
    }
    static std::size_t message_bytes(const LoopEvent& event) {
        const auto* message = swarm_event<wire::MessageReceived>(event);
        return message ? message->bytes.size() : 0;
    }
    static bool can_be_rejected(const LoopEvent& event) {
        return swarm_event<wire::MessageReceived>(event) != nullptr ||
               std::holds_alternative<ApiCommand>(event);
    }
    /// Requires: mutex_ is locked.
    bool is_from_closed_connection(const LoopEvent& event) {
        if (const auto* down = swarm_event<wire::PeerDown>(event)) closed_.erase(down->peer);
        const auto* message = swarm_event<wire::MessageReceived>(event);
        return message != nullptr && closed_.contains(message->peer);
    }

    std::mutex mutex_;
    std::condition_variable not_empty_;
    std::deque<LoopEvent> events_;
    std::set<wire::PeerId> closed_;  // connections whose PeerDown is in the queue
    std::size_t bytes_ = 0;
};

}  // namespace node
