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
