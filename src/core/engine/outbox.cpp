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

void Outbox::drop_messages_to_strangers() {
    Effects kept;
    for (std::size_t i = 0; i < effects_.size(); ++i) {
        const auto* message = std::get_if<SendMessage>(&effects_[i]);
        if (message == nullptr || is_member_(message->peer) ||
            std::ranges::binary_search(public_effects_, i))
            kept.push_back(std::move(effects_[i]));
    }
    effects_ = std::move(kept);
}

Effects Outbox::take() {
    if (is_member_) drop_messages_to_strangers();
    public_effects_.clear();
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

void Outbox::send_to_stranger(wire::PeerId peer, const wire::Message& message) {
    public_effects_.push_back(effects_.size());
    send(peer, message);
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
