// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "wire/peer_limits.hpp"

namespace wire {

/// A smaller window update is not worth a packet.
inline constexpr std::int64_t kUpdateBytes = kWindowBytes / 8;

/// Turns the messages of one connection into a stream of bytes and back, with flow control (SPEC
/// section 9, Flow control).
///
/// A node delays the messages of a peer whose budget is empty, but libtorrent always reads what
/// arrives.  So the sender itself must stop when kWindowBytes of its messages have not been
/// handled, and the receiver tells it when it may continue.  HTTP/2 and SSH do the same.
class MessageStream {
  public:
    /// Adds a message to the queue.  Requires: it has 1 to kMessageBytesMax bytes.
    void send(std::string message);
    /// Makes the next output not empty, so that the peer sees that the connection works.
    void send_heartbeat() { is_update_due_ = true; }
    /// Removes and returns the next bytes to send.  Returns none if the window is full.
    std::string take_output(std::size_t bytes_max);

    /// Returns the messages that these bytes complete.  Refuses with `bad_message` if the peer does
    /// not keep to the window or to kMessageBytesMax.
    base::Result<std::vector<std::string>> receive(std::string_view bytes);
    /// Tells the stream that a received message of this length has been handled.
    void release(std::size_t message_bytes);

    /// Of the messages that wait to be sent.
    [[nodiscard]] std::int64_t queued_bytes() const { return queued_bytes_; }
    /// Of the messages that have arrived, completely or in part, and have not been released.
    [[nodiscard]] std::int64_t unhandled_bytes() const;
    /// Of the message that has not arrived completely.
    [[nodiscard]] std::size_t partial_bytes() const { return incoming_.size(); }

  private:
    [[nodiscard]] bool read_prefix();

    std::deque<std::string> queue_;
    std::int64_t queued_bytes_ = 0;
    std::size_t sent_of_first_ = 0;
    std::int64_t send_window_ = kWindowBytes;

    std::string incoming_;             // the beginning of a prefix or of a message
    std::size_t incoming_length_ = 0;  // of the message; 0 while a prefix is read
    std::int64_t receive_window_ = kWindowBytes;
    std::int64_t released_ = 0;  // since the last window update
    bool is_update_due_ = false;
};

}  // namespace wire
