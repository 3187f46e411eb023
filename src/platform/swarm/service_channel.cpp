// SPDX-License-Identifier: Apache-2.0
#include "swarm/service_channel.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "base/bencode.hpp"

namespace swarm {

namespace {

constexpr std::size_t kServiceEnvelopeBytesMax = 128;

std::string encode_service_message(std::string_view service, std::string_view body) {
    return base::write_bencode(
        base::Bencode::Dict{{"service", service}, {"t", "service"}, {"text", body}});
}

}  // namespace

void ServiceChannel::open(const std::string& service, std::function<void()> wake) {
    const std::scoped_lock lock{mutex_};
    inboxes_[service] = {std::move(wake)};
}

void ServiceChannel::close(const std::string& service) {
    const std::scoped_lock lock{mutex_};
    inboxes_.erase(service);
}

std::vector<ServiceChannel::Received> ServiceChannel::take(const std::string& service) {
    const std::scoped_lock lock{mutex_};
    return std::exchange(inboxes_.at(service).messages, {});
}

void ServiceChannel::send(wire::PeerId peer, std::string_view service, std::string_view body) {
    JOT_ASSERT(body.size() <= kServiceBodyBytesMax);
    if (const std::scoped_lock lock{mutex_}; !members_.contains(peer)) return;
    transport_.send(peer, encode_service_message(service, body));
}

std::vector<ServiceChannel::Member> ServiceChannel::members() const {
    const std::scoped_lock lock{mutex_};
    std::vector<Member> members;
    members.reserve(members_.size());
    for (const auto& [peer, wallet] : members_) members.push_back({peer, wallet});
    return members;
}

void ServiceChannel::set_wallet(wire::PeerId peer, std::optional<base::WalletId> wallet) {
    const std::scoped_lock lock{mutex_};
    if (wallet)
        members_[peer] = *wallet;
    else
        members_.erase(peer);
}

bool ServiceChannel::receive(const wire::MessageReceived& message) {
    const auto& bytes = message.bytes;
    if (!bytes.starts_with("d7:service") ||
        bytes.size() > kServiceBodyBytesMax + kServiceEnvelopeBytesMax)
        return false;
    const auto value = base::parse_bencode(bytes).value_or(base::Bencode{});
    const auto text_of = [&value](std::string_view name) {
        const auto* member = value.find(name);
        return member != nullptr && member->bytes() != nullptr ? *member->bytes() : "";
    };
    const auto service = text_of("service");
    const auto body = text_of("text");
    if (body.size() > kServiceBodyBytesMax || encode_service_message(service, body) != bytes)
        return false;
    if (keep(message.peer, service, body)) {
        transport_.release(message.peer, bytes.size());
    } else {
        const std::scoped_lock lock{mutex_};
        dropped_.emplace_back(message.peer, bytes.size());
    }
    return true;
}

bool ServiceChannel::keep(wire::PeerId peer, const std::string& service, const std::string& body) {
    const std::scoped_lock lock{mutex_};
    const auto member = members_.find(peer);
    const auto inbox = inboxes_.find(service);
    if (member == members_.end() || inbox == inboxes_.end()) return false;
    auto& [wake, messages] = inbox->second;
    const auto waiting =
        std::ranges::count_if(messages, [&](const auto& one) { return one.from.peer == peer; });
    if (std::cmp_greater_equal(waiting, kWaitingServiceMessagesMax)) return false;
    messages.push_back({{peer, member->second}, body});
    wake();
    return true;
}

void ServiceChannel::release_dropped() {
    std::unique_lock lock{mutex_};
    const auto dropped = std::exchange(dropped_, {});
    lock.unlock();
    for (const auto& [peer, bytes] : dropped) transport_.release(peer, bytes);
}

}  // namespace swarm
