// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <memory>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"

namespace http {

/// Writes the SHA-256 hash of a certificate as `openssl x509 -fingerprint -sha256` does: AB:CD:….
std::string fingerprint_text(const base::Hash& hash);

/// The files of a certificate cannot be used.  The message says why, and contains no path.
class CertificateError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

struct CertificateFiles {
    std::string certificate;  // path of the PEM certificate, which intermediate ones may follow
    std::string key;          // path of the PEM private key, which is not encrypted
};

/// Writes a new P-256 key with mode 0600, and then a self-signed certificate for `hosts`, which are
/// names or IP addresses.  It never expires, because clients pin it.  Throws std::runtime_error.
void write_self_signed(const CertificateFiles& files, const std::vector<std::string>& hosts);

/// A certificate and its key, for a server that accepts only TLS 1.3.  Thread-safe.
class TlsIdentity {
  public:
    /// Throws CertificateError.
    explicit TlsIdentity(const CertificateFiles& files);
    ~TlsIdentity();
    TlsIdentity(const TlsIdentity&) = delete;
    TlsIdentity& operator=(const TlsIdentity&) = delete;

    [[nodiscard]] const std::string& fingerprint() const { return fingerprint_; }
    [[nodiscard]] base::Time expires() const { return expires_; }

  private:
    friend class TlsSession;
    struct Impl;
    std::unique_ptr<Impl> impl_;
    std::string fingerprint_;
    base::Time expires_;
};

/// The server side of a TLS connection.  It has no socket: the caller passes the bytes that arrive
/// to `add_input`, and sends those of `take_output` after `read`, `write` and `close`.
class TlsSession {
  public:
    /// The session may live longer than `identity`.
    explicit TlsSession(const TlsIdentity& identity);
    ~TlsSession();
    TlsSession(const TlsSession&) = delete;
    TlsSession& operator=(const TlsSession&) = delete;

    void add_input(std::span<const char> bytes);
    std::string take_output();

    /// Continues the handshake, and decrypts.  Returns the number of bytes in `buffer`, 0 if more
    /// input is needed, or -1 if the client has closed the session or broken the protocol.
    std::ptrdiff_t read(std::span<char> buffer);
    /// Encrypts.  Requires: `read` has returned bytes.  Throws std::runtime_error.
    void write(std::string_view bytes);
    /// Tells the client that nothing follows, unless the session has failed.
    void close();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

/// The certificate whose key a server has used in the handshake.
struct ServerCertificate {
    std::string fingerprint;
    bool is_self_signed = false;
    /// Why no authority confirms it for the host, or empty if one does.  The authorities are those
    /// of this machine, or those that the variables SSL_CERT_FILE or SSL_CERT_DIR name.
    std::string problem;
};

/// `connection` is the `SSL*` of a client after its handshake with `host`, a name or an IP address.
/// Throws ConnectionError if the server has shown no certificate.
ServerCertificate inspect_server(void* connection, const std::string& host);

}  // namespace http
