// SPDX-License-Identifier: Apache-2.0
#include "node/serving/listener_group.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <utility>

namespace node {

class ListenerGroup::Listener {
  public:
    enum class State : std::uint8_t { busy, waiting, ended };

    Listener(std::string client, api::EventCursor cursor,
             std::unique_ptr<http::DetachedConnection> connection, MayListen may_listen)
        : client_{std::move(client)},
          cursor_{std::move(cursor)},
          connection_{std::move(connection)},
          may_listen_{std::move(may_listen)} {}

    [[nodiscard]] const std::string& client() const { return client_; }

    /// Sends at most one batch.  It makes the batch only after the kernel has taken the last one.
    State take_turn(api::EventIndex& index, Time now) {
        if (has_ended(now)) return State::ended;
        if (!last_sent_) return send("retry: 2000\n" + cursor_.heartbeat(), now);
        if (!connection_->flush())
            return now - *last_sent_ >= kSendTimeout ? State::ended : State::waiting;
        std::optional<std::string> events;
        try {
            events = cursor_.read(index);
        } catch (const ledger::DamagedFile&) {
            return State::ended;  // The client resumes after the repair.
        }
        if (events && !events->empty()) return send(std::move(*events), now);
        if (now - *last_sent_ >= kHeartbeat) return send(cursor_.heartbeat(), now);
        return events ? State::busy : State::waiting;
    }

  private:
    /// This needs a system call, so it does not check in every round.
    bool has_ended(Time now) {
        if (now < next_check_) return false;
        next_check_ = now + std::chrono::seconds{2};
        return connection_->has_ended();
    }

    State send(std::string text, Time now) {
        try {
            if (may_listen_ && !may_listen_()) return State::ended;
            connection_->send(std::move(text));
        } catch (const std::runtime_error&) {
            return State::ended;
        }
        last_sent_ = now;
        return State::busy;
    }

    std::string client_;
    api::EventCursor cursor_;
    std::unique_ptr<http::DetachedConnection> connection_;
    MayListen may_listen_;
    std::optional<Time> last_sent_;
    Time next_check_;
};

/// Returns the listeners of the client that must give up a slot, or null.  They are at least two.
ListenerGroup::Listeners* ListenerGroup::find_displaceable(const std::string& client) {
    const auto count = [](const auto& entry) { return entry.second.size(); };
    const auto largest = std::ranges::max_element(by_client_, {}, count);
    const auto own = by_client_.find(client);
    const auto wanted = own == by_client_.end() ? 1 : count(*own) + 1;
    return count(*largest) > wanted ? &largest->second : nullptr;
}

bool ListenerGroup::has_slot(const std::string& client) {
    const std::scoped_lock lock{mutex_};
    return free_slots_ > 0 || find_displaceable(client) != nullptr;
}

void ListenerGroup::add(const std::string& client, api::EventCursor cursor,
                        std::unique_ptr<http::DetachedConnection> connection,
                        MayListen may_listen) {
    auto listener = std::make_shared<Listener>(client, std::move(cursor), std::move(connection),
                                               std::move(may_listen));
    const std::scoped_lock lock{mutex_};
    if (free_slots_ > 0)
        --free_slots_;
    else if (auto* others = find_displaceable(client))
        others->erase(others->begin());
    else
        return;
    added_.push_back(listener);
    by_client_[client].push_back(std::move(listener));
}

/// Does nothing if the listener was displaced during its turn.
void ListenerGroup::remove(const std::shared_ptr<Listener>& listener) {
    const std::scoped_lock lock{mutex_};
    auto& own = by_client_[listener->client()];
    free_slots_ += std::erase(own, listener);
    if (own.empty()) by_client_.erase(listener->client());
}

std::size_t ListenerGroup::begin_round() {
    const std::scoped_lock lock{mutex_};
    turns_.insert(turns_.end(), added_.begin(), added_.end());
    return std::exchange(added_, {}).size();
}

void ListenerGroup::serve(api::EventIndex& index, Time now, std::chrono::milliseconds budget) {
    const auto deadline = Time::clock::now() + budget;
    std::vector<std::weak_ptr<Listener>> waiting;
    while (!turns_.empty()) {
        const auto listener = turns_.front().lock();
        turns_.pop_front();
        if (listener == nullptr) continue;
        switch (listener->take_turn(index, now)) {
            case Listener::State::busy: turns_.push_back(listener); break;
            case Listener::State::waiting: waiting.push_back(listener); break;
            case Listener::State::ended: remove(listener); break;
        }
        if (Time::clock::now() >= deadline) break;
    }
    turns_.insert(turns_.end(), waiting.begin(), waiting.end());
}

}  // namespace node
