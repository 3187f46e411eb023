// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace node {

/// The client side of a TLS connection.  The caller owns the socket, which must be connected and
/// blocking.
class TlsClient {
  public:
    /// Performs the handshake with TLS 1.2 or 1.3.  The certificate must be valid for `host`, a
    /// name or an IP address, and signed by an authority that this machine trusts or that the
    /// variables SSL_CERT_FILE or SSL_CERT_DIR name.  Throws ConnectionError otherwise.
    TlsClient(int socket, const std::string& host);
    ~TlsClient();
    TlsClient(const TlsClient&) = delete;
    TlsClient& operator=(const TlsClient&) = delete;

    /// Returns the number of bytes sent, or 0 or less if the connection was lost.
    std::ptrdiff_t send(std::string_view bytes);
    /// Returns the number of bytes received into `buffer`, 0 at the end of the response, or less
    /// than 0 after a timeout or if the connection was lost.
    std::ptrdiff_t receive(std::string& buffer);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace node
