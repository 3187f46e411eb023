// SPDX-License-Identifier: Apache-2.0
#include "tunnel/tunnel.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <exception>
#include <utility>

namespace tunnel {

namespace {

constexpr std::size_t kWaitingBytesMax = 65'536;
/// The answers to pings are the only output that reading less cannot stop.
constexpr std::size_t kOutputBytesMax = 4 * kWaitingBytesMax;
constexpr int kReadsPerTurn = 8;  // so that a file does not delay the other tunnels

}  // namespace

Tunnel::Tunnel(os::File local, std::unique_ptr<http::Line> remote, Side side)
    : local_{std::move(local)},
      remote_{std::move(remote)},
      frames_{side},
      local_progress_{Clock::now()},
      remote_progress_{local_progress_} {}

bool Tunnel::copy(Clock::time_point now) try {
    now_ = now;
    if (for_local_.empty()) local_progress_ = now;
    if (!is_remote_full_) remote_progress_ = now;
    std::array<char, kMessageBytesMax> buffer;  // NOLINT(*-member-init): it is only written
    const bool is_open = copy_to_local(buffer) && copy_to_remote(buffer);
    // The last bytes before an end can say why it has come.
    flush_local();
    flush_remote();
    return is_open && now - std::min(local_progress_, remote_progress_) < kStalledMax;
} catch (const std::exception&) {
    return false;
}

bool Tunnel::copy_to_local(std::span<char> buffer) {
    for (int turn = 0; turn < kReadsPerTurn; ++turn) {
        if (!flush_local()) return false;
        if (for_local_.size() >= kWaitingBytesMax) break;
        const auto count = remote_->receive(buffer);
        if (!count) return false;
        is_remote_drained_ = *count == 0;
        if (is_remote_drained_) break;
        if (!frames_.receive({buffer.data(), *count}, for_local_) ||
            frames_.count_output() > kOutputBytesMax ||
            !empty_frames_.take(frames_.take_empty_frames(),
                                now_.time_since_epoch() / std::chrono::milliseconds{1}))
            return false;
    }
    return true;
}

bool Tunnel::copy_to_remote(std::span<char> buffer) {
    for (int turn = 0; turn < kReadsPerTurn; ++turn) {
        flush_remote();
        if (is_remote_full_) break;
        const auto count = http::receive_from(local_.descriptor(), buffer);
        if (!count) return false;
        if (*count == 0) break;
        frames_.send({buffer.data(), *count});
    }
    return true;
}

bool Tunnel::flush_local() {
    if (for_local_.empty()) return true;
    const auto sent = ::send(local_.descriptor(), for_local_.data(), for_local_.size(),
                             MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent < 0) return errno == EAGAIN || errno == EINTR;
    for_local_.erase(0, static_cast<std::size_t>(sent));
    local_progress_ = now_;
    return true;
}

void Tunnel::flush_remote() {
    is_remote_full_ = !remote_->flush();
    if (is_remote_full_) return;
    remote_progress_ = now_;
    if (frames_.count_output() == 0) return;
    remote_->send(frames_.take_output());
    is_remote_full_ = !remote_->flush();
}

std::array<pollfd, 2> Tunnel::list_waits() const {
    const auto wait_for = [](int descriptor, bool reads, bool writes) {
        return pollfd{descriptor, static_cast<short>((reads ? POLLIN : 0) | (writes ? POLLOUT : 0)),
                      0};
    };
    return {wait_for(local_.descriptor(), !is_remote_full_, !for_local_.empty()),
            wait_for(remote_->descriptor(), for_local_.size() < kWaitingBytesMax, is_remote_full_)};
}

bool Tunnel::has_more() const {
    return !is_remote_drained_ && for_local_.size() < kWaitingBytesMax;
}

}  // namespace tunnel
