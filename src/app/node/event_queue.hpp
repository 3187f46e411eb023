// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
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
#include <vector>

#include "api/respond.hpp"
#include "miner/miner.hpp"
#include "wire/swarm.hpp"

namespace node {

/// A command from the HTTP API.  `respond` sends the answer to the client.
struct ApiCommand {
    api::Command command;
    std::function<void(engine::Answer)> respond;
    /// If it returns true when the command has its turn, the command is dropped without an answer.
    std::function<bool()> is_cancelled = {};
};
/// Makes the loop look for the results of other threads.
struct WakeUp {};
using LoopEvent = std::variant<wire::SwarmEvent, miner::Solution, ApiCommand, WakeUp>;

inline constexpr std::size_t kCommandsMax = 20'000;

/// Queue of events for the loop thread.  Any thread may push; only the loop thread pops.
class EventQueue {
  public:
    /// Returns false for an API command if too many are waiting.  All other events are always
    /// accepted: flow control limits the messages of peers.
    bool push(LoopEvent event) {
        {
            const std::scoped_lock lock{mutex_};
            if (std::holds_alternative<ApiCommand>(event)) {
                if (commands_ == kCommandsMax) return false;
                ++commands_;
            }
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
            if (const auto* command = std::get_if<ApiCommand>(&event)) {
                --commands_;
                if (command->is_cancelled && command->is_cancelled()) continue;
            }
            if (!is_from_closed_connection(event)) return event;
        }
        return std::nullopt;
    }
    [[nodiscard]] std::size_t size() const {
        const std::scoped_lock lock{mutex_};
        return events_.size();
    }
    [[nodiscard]] bool begins_with_token() const {
        const std::scoped_lock lock{mutex_};
        const auto* command = events_.empty() ? nullptr : std::get_if<ApiCommand>(&events_.front());
        return command != nullptr && std::holds_alternative<api::SubmitToken>(command->command);
    }
    /// Returns the tokens of the next commands that submit one, up to about this many bytes.
    [[nodiscard]] std::vector<std::string> peek_tokens(std::size_t bytes_max) const {
        const std::scoped_lock lock{mutex_};
        std::vector<std::string> tokens;
        std::size_t bytes = 0;
        auto commands = commands_;
        for (auto event = events_.begin(); commands > 0 && bytes < bytes_max; ++event) {
            const auto* command = std::get_if<ApiCommand>(&*event);
            if (command == nullptr) continue;
            --commands;
            if (const auto* submit = std::get_if<api::SubmitToken>(&command->command))
                bytes += tokens.emplace_back(submit->token).size();
        }
        return tokens;
    }
    /// Removes the commands of the API, and leaves all other events in the queue.
    std::vector<ApiCommand> take_commands() {
        const std::scoped_lock lock{mutex_};
        std::vector<ApiCommand> taken;
        for (auto& event : events_)
            if (auto* command = std::get_if<ApiCommand>(&event))
                taken.push_back(std::move(*command));
        std::erase_if(events_,
                      [](const auto& event) { return std::holds_alternative<ApiCommand>(event); });
        commands_ = 0;
        return taken;
    }
    /// Drops all events.  Requires: the threads that have pushed them have ended.
    void clear() {
        while (pop({})) continue;
    }
    /// Tells the loop thread that the node must stop, and wakes it.
    void stop() {
        is_stopped_ = true;
        push(WakeUp{});
    }
    [[nodiscard]] bool is_stopped() const { return is_stopped_; }

  private:
    template <class Event>
    static const Event* swarm_event(const LoopEvent& event) {
        const auto* from_swarm = std::get_if<wire::SwarmEvent>(&event);
        return from_swarm ? std::get_if<Event>(from_swarm) : nullptr;
    }
    /// Requires: mutex_ is locked.
    bool is_from_closed_connection(const LoopEvent& event) {
        if (const auto* down = swarm_event<wire::PeerDown>(event)) closed_.erase(down->peer);
        const auto* message = swarm_event<wire::MessageReceived>(event);
        return message != nullptr && closed_.contains(message->peer);
    }

    mutable std::mutex mutex_;
    std::condition_variable not_empty_;
    std::deque<LoopEvent> events_;
    std::set<wire::PeerId> closed_;  // connections whose PeerDown is in the queue
    std::size_t commands_ = 0;
    std::atomic<bool> is_stopped_ = false;
};

}  // namespace node
