// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <poll.h>

#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

#include "base/bucket.hpp"
#include "http/line.hpp"
#include "os/file.hpp"
#include "tunnel/frames.hpp"

namespace tunnel {

using Clock = std::chrono::steady_clock;

/// A tunnel ends if one side has read nothing of what waits for this long.
inline constexpr std::chrono::seconds kStalledMax{120};

/// It also ends if it gets more frames without content than this.  libtorrent never sees those, so
/// they count against no share of the peer.
inline constexpr std::int64_t kEmptyFramesPerSecond = 10;
inline constexpr std::int64_t kEmptyFramesBurst = 1'000;

/// Copies the bytes between a socket of this machine and a WebSocket.  It stops reading one side
/// while 64 KiB wait for the other.  No function blocks.
class Tunnel {
  public:
    Tunnel(os::File local, std::unique_ptr<http::Line> remote, Side side);

    /// Copies some bytes in both directions.  Returns false if the tunnel has ended.
    [[nodiscard]] bool copy(Clock::time_point now);
    /// Returns what must happen before `copy` can do more.
    [[nodiscard]] std::array<pollfd, 2> list_waits() const;
    /// Returns true if `copy` may be able to do more although `poll` reports nothing.
    [[nodiscard]] bool has_more() const;

  private:
    bool copy_to_local(std::span<char> buffer);
    bool copy_to_remote(std::span<char> buffer);
    bool flush_local();
    void flush_remote();

    os::File local_;
    std::unique_ptr<http::Line> remote_;
    Frames frames_;
    base::Bucket empty_frames_{kEmptyFramesPerSecond, kEmptyFramesBurst, 0};
    std::string for_local_;
    bool is_remote_full_ = false;
    bool is_remote_drained_ = false;
    Clock::time_point now_;
    /// When each side last had nothing to read, or has read something.
    Clock::time_point local_progress_;
    Clock::time_point remote_progress_;
};

}  // namespace tunnel
