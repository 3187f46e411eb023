// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>

#include "http/line.hpp"
#include "os/file.hpp"

namespace http {

class TlsSession;

/// A connection that has left the HTTP server after the header of a response.  The body ends when
/// this object is destroyed.  Only `flush_within` blocks.  Only one thread may use it at a time.
class DetachedConnection final : public Line {
  public:
    /// Owns the socket from now on.  `tls` is null if the connection is not encrypted.
    DetachedConnection(int socket, std::unique_ptr<TlsSession> tls);
    ~DetachedConnection() override;

    [[nodiscard]] int descriptor() const override { return socket_.descriptor(); }
    void send(std::string bytes) override;
    bool flush() override;
    std::optional<std::size_t> receive(std::span<char> buffer) override;
    /// Is like `flush`, but first waits up to `ms` until the kernel accepts more.
    bool flush_within(int ms);
    /// Returns true if the kernel still has bytes to send, which the destructor would discard.
    [[nodiscard]] bool is_sending() const;
    /// Lets the kernel keep more bytes, for a large body.
    void enlarge_buffer() const;
    /// Returns true if the connection is lost, or the client has closed it or sent anything more.
    [[nodiscard]] bool has_ended() const;

  private:
    os::File socket_;
    std::unique_ptr<TlsSession> tls_;
    std::string unsent_;
};

}  // namespace http
