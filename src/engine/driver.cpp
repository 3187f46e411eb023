// SPDX-License-Identifier: Apache-2.0
#include "engine/driver.hpp"

#include <type_traits>
#include <utility>

namespace engine {

namespace {

template <class... Handlers>
struct Overloaded : Handlers... {
    using Handlers::operator()...;
};

}  // namespace

std::optional<Event> event_of(wire::SwarmEvent event) {
    using Result = std::optional<Event>;
    return std::visit(
        Overloaded{
            [](const wire::PeerUp& up) { return Result{PeerUp{up.peer}}; },
            [](const wire::PeerDown& down) { return Result{PeerDown{down.peer}}; },
            [](const wire::MessageReceived& received) {
                auto message = wire::decode(received.bytes);
                if (!message) return Result{InvalidMessage{received.peer}};
                return Result{PeerMessage{received.peer, std::move(*message)}};
            },
            [](const wire::FileFetched&) { return Result{}; },
            [](const wire::FetchFailed& file) { return Result{DownloadFailed{file.id}}; },
        },
        std::move(event));
}

bool Driver::perform(Effects effects) {
    for (auto& effect : effects) {
        if (!host_.may_continue()) return false;
        std::visit(
            [this](auto& what) {
                if constexpr (std::is_same_v<std::decay_t<decltype(what)>, SignVote>)
                    votes_.push_back(host_.sign(what));
                else
                    host_.perform(std::move(what));
            },
            effect);
    }
    return true;
}

void Driver::handle(Event event) {
    if (!perform(engine_.step(std::move(event), host_.now()))) return;
    host_.after_step();
    // Each vote of this step is an event of its own.
    for (auto& vote : std::exchange(votes_, {})) {
        host_.before_vote(vote);
        handle(VoteSigned{std::move(vote)});
    }
}

}  // namespace engine
