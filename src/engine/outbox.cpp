// SPDX-License-Identifier: Apache-2.0
#include "engine/outbox.hpp"

#include <algorithm>
#include <iterator>
#include <span>

namespace engine {

using base::Refusal;

void Outbox::begin_step(base::Time now) {
    now_ = now;
    work_ = {};
}

Effects Outbox::take() {
    std::ranges::move(replies_, std::back_inserter(effects_));
    replies_.clear();
    return std::exchange(effects_, {});
}

void Outbox::reply(Ticket ticket, Answer answer) {
    replies_.push_back(Reply{ticket, std::move(answer)});
}

void Outbox::send(wire::PeerId peer, const wire::Message& message) {
    add(SendMessage{peer, wire::encode(message)});
}

void Outbox::send_each(const std::vector<wire::PeerId>& peers, const wire::Message& message) {
    if (peers.empty()) return;
    auto bytes = wire::encode(message);
    for (std::size_t i = 0; i + 1 < peers.size(); ++i) add(SendMessage{peers[i], bytes});
    add(SendMessage{peers.back(), std::move(bytes)});
}

void Outbox::push_each(const std::vector<wire::PeerId>& peers, const wire::Message& message) {
    send_each(peers, message);
    for (auto& effect : std::span{effects_}.last(peers.size()))
        std::get<SendMessage>(effect).is_push = true;
}

void Outbox::remember_refusal(const Refusal& why, std::string what) {
    last_refusal_ = LastRefusal{why, std::move(what), now_};
}

}  // namespace engine
