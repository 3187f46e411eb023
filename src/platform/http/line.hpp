// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string>

namespace http {

/// A connection after its HTTP header, with or without TLS.  No function blocks, and only one
/// thread may use it at a time.
class Line {
  public:
    Line() = default;
    virtual ~Line() = default;
    Line(const Line&) = delete;
    Line& operator=(const Line&) = delete;

    /// For `poll`.  TLS keeps bytes that it does not show, so `receive` must first have returned 0.
    [[nodiscard]] virtual int descriptor() const = 0;
    /// Sends as much as the kernel accepts, and keeps the rest.  Throws if TLS fails.
    virtual void send(std::string bytes) = 0;
    /// Tries to send the rest.  Returns true if nothing remains.
    virtual bool flush() = 0;
    /// Returns the number of bytes in `buffer`, or nullopt if the connection has ended.
    virtual std::optional<std::size_t> receive(std::span<char> buffer) = 0;
};

/// Like Line::receive, for a socket without TLS.
std::optional<std::size_t> receive_from(int socket, std::span<char> buffer);

}  // namespace http
