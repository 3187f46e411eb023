// SPDX-License-Identifier: Apache-2.0
// The message `service`, with which parts of a node that have no say in the chain talk to the same
// part of other members (SPEC, section 9, "Services").  The engine never sees it.
#pragma once
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "wire/swarm.hpp"

namespace swarm {

inline constexpr std::size_t kServiceBodyBytesMax = std::size_t{64} * 1024;
/// Of one peer for one service, that wait to be taken.
inline constexpr std::size_t kWaitingServiceMessagesMax = 32;

/// A message can be lost, so a service repeats what gets no answer.  Any thread may call the
/// functions.
class ServiceChannel {
  public:
    struct Member {
        wire::PeerId peer;
        base::WalletId wallet;
    };
    struct Received {
        Member from;
        std::string body;
    };
    /// Both are those of TorrentSwarm: `send_service` and `release`.
    struct Transport {
        std::function<void(wire::PeerId, std::string)> send;
        std::function<void(wire::PeerId, std::size_t)> release;
    };

    explicit ServiceChannel(Transport transport) : transport_{std::move(transport)} {}

    /// Keeps messages for this service from now on.  `wake` is called after each, with a lock held,
    /// so it must neither block nor use the channel.
    void open(const std::string& service, std::function<void()> wake);
    /// `wake` is not called after this returns.
    void close(const std::string& service);
    /// Returns the messages that wait, in the order of their arrival.
    std::vector<Received> take(const std::string& service);
    /// Does nothing unless the peer is a member.  Requires: at most kServiceBodyBytesMax bytes.
    void send(wire::PeerId peer, std::string_view service, std::string_view body);
    /// Returns the connected members.
    [[nodiscard]] std::vector<Member> members() const;

    // For the owner of the swarm.

    void set_wallet(wire::PeerId peer, std::optional<base::WalletId> wallet);
    /// Returns false for any other message, and is fast for them.
    bool receive(const wire::MessageReceived& message);
    /// Call this once a second.  Only then may a peer replace the messages that were dropped, which
    /// bounds the work that it can cause.
    void release_dropped();

  private:
    struct Inbox {
        std::function<void()> wake;
        std::vector<Received> messages = {};
    };
    bool keep(wire::PeerId peer, const std::string& service, const std::string& body);

    Transport transport_;
    mutable std::mutex mutex_;
    std::map<wire::PeerId, base::WalletId> members_;
    std::map<std::string, Inbox> inboxes_;
    std::vector<std::pair<wire::PeerId, std::size_t>> dropped_;
};

}  // namespace swarm
