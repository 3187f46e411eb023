// SPDX-License-Identifier: Apache-2.0
#include "http/detached_connection.hpp"

#include <linux/sockios.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <cerrno>
#include <utility>

#include "http/http_tls.hpp"

namespace http {

DetachedConnection::DetachedConnection(int socket, std::unique_ptr<TlsSession> tls)
    : socket_{os::File::adopt(socket)}, tls_{std::move(tls)} {
    // The kernel doubles this value.  Without it, it keeps 4 MB for a client that does not read.
    const int buffer_bytes = 32 << 10;
    ::setsockopt(socket_.descriptor(), SOL_SOCKET, SO_SNDBUF, &buffer_bytes, sizeof buffer_bytes);
}

DetachedConnection::~DetachedConnection() {
    if (is_sending()) {
        const linger discard{1, 0};  // otherwise the kernel keeps these bytes for minutes
        ::setsockopt(socket_.descriptor(), SOL_SOCKET, SO_LINGER, &discard, sizeof discard);
    } else if (tls_ != nullptr) {
        tls_->close();
        unsent_ += tls_->take_output();
        flush();
    }
}

void DetachedConnection::send(std::string bytes) {
    if (tls_ != nullptr) {
        tls_->write(bytes);
        bytes = tls_->take_output();
    }
    unsent_ += bytes;
    flush();
}

bool DetachedConnection::flush() {
    if (unsent_.empty()) return true;
    const auto sent =
        ::send(socket_.descriptor(), unsent_.data(), unsent_.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent <= 0) return false;
    unsent_.erase(0, static_cast<std::size_t>(sent));
    unsent_.shrink_to_fit();
    return unsent_.empty();
}

std::optional<std::size_t> receive_from(int socket, std::span<char> buffer) {
    const auto count = ::recv(socket, buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (count > 0) return static_cast<std::size_t>(count);
    return count < 0 && (errno == EAGAIN || errno == EINTR) ? std::optional<std::size_t>{0}
                                                            : std::nullopt;
}

std::optional<std::size_t> DetachedConnection::receive(std::span<char> buffer) {
    if (tls_ == nullptr) return receive_from(socket_.descriptor(), buffer);
    // Padding and key updates are no data, and a client must not keep this thread with them.
    constexpr std::size_t kBytesWithoutDataMax = 128 << 10;
    for (std::size_t received = 0; received <= kBytesWithoutDataMax;) {
        const auto decrypted = tls_->read(buffer);
        if (decrypted < 0) break;
        if (decrypted > 0) return static_cast<std::size_t>(decrypted);
        const auto count = receive_from(socket_.descriptor(), buffer);
        if (count.value_or(0) == 0) return count;
        tls_->add_input(buffer.first(*count));
        received += *count;
    }
    return std::nullopt;
}

bool DetachedConnection::flush_within(int ms) {
    pollfd writable{socket_.descriptor(), POLLOUT, 0};
    if (!unsent_.empty()) ::poll(&writable, 1, ms);
    return flush();
}

bool DetachedConnection::is_sending() const {
    int queued = 0;
    return ::ioctl(socket_.descriptor(), SIOCOUTQNSD, &queued) == 0 && queued > 0;
}

void DetachedConnection::enlarge_buffer() const {
    const int buffer_bytes = 1 << 20;
    ::setsockopt(socket_.descriptor(), SOL_SOCKET, SO_SNDBUF, &buffer_bytes, sizeof buffer_bytes);
}

bool DetachedConnection::has_ended() const {
    char byte = 0;
    return ::recv(socket_.descriptor(), &byte, 1, MSG_DONTWAIT) >= 0 || errno != EAGAIN;
}

}  // namespace http
