// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/hash.hpp"

struct ssl_ctx_st;
struct ssl_st;

namespace swarm {

/// A new P-256 key with a self-signed certificate.  The certificate states nothing: a wallet names
/// the key in its link token.  The key is never stored.
class TlsIdentity {
  public:
    /// Throws std::runtime_error if OpenSSL fails.
    TlsIdentity();
    /// The SHA-256 hash of the key's SubjectPublicKeyInfo in DER.  Any thread may call this.
    [[nodiscard]] const base::Hash& key_hash() const { return key_hash_; }

  private:
    friend class TlsConnection;
    std::shared_ptr<ssl_ctx_st> context_;
    base::Hash key_hash_{};
};

/// One end of a TLS 1.3 connection.  It has no socket: the caller carries the bytes.  Both ends
/// must show a certificate with a P-256 key.
class TlsConnection {
  public:
    /// A client has output at once.
    TlsConnection(const TlsIdentity& identity, bool is_client);

    /// Returns the plain text that these bytes of the peer complete, or nullopt if they are not
    /// valid.  Then the connection cannot be used any more.
    std::optional<std::string> receive(std::string_view bytes);
    /// Encrypts text for `take_output`.  Returns false if the peer prevents this, for example with
    /// an incomplete key update.  Requires: the handshake has been completed.
    [[nodiscard]] bool send(std::string_view text);
    /// Removes and returns the bytes for the peer.
    std::string take_output();

    [[nodiscard]] bool is_established() const;
    /// See TlsIdentity::key_hash.  Requires: `is_established`.
    [[nodiscard]] base::Hash peer_key_hash() const;

  private:
    std::unique_ptr<ssl_st, void (*)(ssl_st*)> ssl_;
};

}  // namespace swarm
