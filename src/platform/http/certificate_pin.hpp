// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "http/http_client.hpp"
#include "http/http_tls.hpp"

namespace http {

/// What this user knows about the certificate of one server.  It is kept in the file
/// jotchain/pins/HOST:PORT in $XDG_CONFIG_HOME or ~/.config, as a fingerprint or the word
/// `authority`.  Without that word, an attacker could show a self-signed certificate for a server
/// that has always had a valid one, and it would count as the first use.
///
/// Several processes can use the same pin at the same time.
class CertificatePin {
  public:
    /// Requires: `host_port` is lowercase, and contains a port but no slash.
    explicit CertificatePin(std::string host_port);

    /// Accepts a certificate that an authority confirms or that is pinned.  If `first_use` allows
    /// it, also pins the self-signed certificate of an unknown server, and writes a note.
    /// Otherwise throws ConnectionError.
    void check(const ServerCertificate& certificate, FirstUse first_use) const;
    /// Replaces the pin.  Throws ConnectionError if the file cannot be written.
    void set(const std::string& fingerprint) const;

  private:
    enum class SaveMode { keep, replace };

    /// Returns an empty string only if there is no file.
    [[nodiscard]] std::string load() const;
    /// Returns whether it has written the file.
    bool save(const std::string& pin, SaveMode mode) const;
    void remember_authority() const;

    std::string host_port_;
    std::string folder_;
    std::string path_;
};

}  // namespace http
