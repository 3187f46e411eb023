// SPDX-License-Identifier: Apache-2.0
#include "node/service_manager.hpp"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <utility>

namespace node {

namespace {

constexpr std::chrono::microseconds kNotifyIntervalMax = std::chrono::seconds{1};
/// The longest step of a start, unless the watchdog allows more.  packaging/jotchain.service has
/// the same limit.
constexpr std::chrono::microseconds kStartExtension = std::chrono::minutes{3};

std::string_view systemd_variable(const char* name) {
    const char* value = std::getenv(name);
    return value == nullptr ? "" : value;
}

std::chrono::microseconds read_watchdog_timeout() {
    const auto process = systemd_variable("WATCHDOG_PID");
    if (!process.empty() && process != std::to_string(::getpid())) return {};
    const auto text = systemd_variable("WATCHDOG_USEC");
    std::int64_t microseconds = 0;
    std::from_chars(text.data(), text.data() + text.size(), microseconds);
    return std::chrono::microseconds{std::max<std::int64_t>(microseconds, 0)};
}

}  // namespace

ServiceManager::ServiceManager()
    : address_{systemd_variable("NOTIFY_SOCKET")}, watchdog_{read_watchdog_timeout()} {
    if (address_.starts_with('@'))
        address_.front() = '\0';
    else if (!address_.starts_with('/'))
        return;
    if (address_.size() < sizeof(sockaddr_un::sun_path))
        socket_ = os::File::adopt(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
}

void ServiceManager::keep_alive() {
    if (socket_.is_open() && Clock::now() >= next_message_) send_state();
}

void ServiceManager::set_status(std::string text) {
    status_ = std::move(text);
    send_state();
}

void ServiceManager::set_ready() {
    is_ready_ = true;
    set_status("Running");
}

void ServiceManager::set_stopping() const { send("STOPPING=1\nSTATUS=Stopping\n"); }

/// Each message repeats everything that systemd may have missed, because its queue can be full.
void ServiceManager::send_state() {
    const bool is_watched = watchdog_.count() > 0;
    std::string message = "STATUS=" + status_ + '\n';
    if (is_watched) message += "WATCHDOG=1\n";
    if (!is_ready_)
        message +=
            "EXTEND_TIMEOUT_USEC=" + std::to_string(std::max(kStartExtension, watchdog_).count()) +
            '\n';
    if (is_ready_ && !is_ready_sent_) message += "READY=1\n";
    if (send(message)) is_ready_sent_ = is_ready_;
    next_message_ = Clock::now() +
                    (is_watched ? std::min(kNotifyIntervalMax, watchdog_ / 4) : kNotifyIntervalMax);
}

bool ServiceManager::send(std::string_view message) const {
    if (!socket_.is_open()) return false;
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::ranges::copy(address_, address.sun_path);
    const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + address_.size());
    return ::sendto(socket_.descriptor(), message.data(), message.size(), MSG_NOSIGNAL,
                    reinterpret_cast<const sockaddr*>(&address), length) >= 0;
}

}  // namespace node
