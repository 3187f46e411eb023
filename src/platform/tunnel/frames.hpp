// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace tunnel {

inline constexpr std::size_t kMessageBytesMax = 65'536;

enum class Side : std::uint8_t { client, server };

/// Carries a stream of bytes in the binary messages of a WebSocket (RFC 6455), with wslay.  It has
/// no socket, and keeps no message, so it passes on the parts of a frame as they arrive.
class Frames {
  public:
    explicit Frames(Side side);
    ~Frames();
    Frames(const Frames&) = delete;
    Frames& operator=(const Frames&) = delete;

    /// Appends the content to `stream`.  Returns false when a close frame or a text begins, and at
    /// a frame that is malformed or too large.  It must not be called again then.
    [[nodiscard]] bool receive(std::string_view bytes, std::string& stream);
    /// Requires: `stream` has at most kMessageBytesMax bytes.
    void send(std::string_view stream);
    /// Returns the bytes for the other side, which include the answers to its pings.
    std::string take_output();
    [[nodiscard]] std::size_t count_output() const;
    /// Returns how many frames that add nothing to the stream have arrived since the last call.
    std::int64_t take_empty_frames();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace tunnel
