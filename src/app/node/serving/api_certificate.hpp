// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "http/http_tls.hpp"
#include "node/options.hpp"

namespace node {

/// The certificate of the API: that of --tls-cert, or else a self-signed one in the data directory.
/// A node whose API listens on loopback has none without --tls-cert.  Only the loop thread may use
/// this class, but any thread may use the result of `identity`.
class ApiCertificate {
  public:
    /// Creates the self-signed certificate if it is needed and missing.  Throws StartupError.
    ApiCertificate(const Options& options, const logging::Logger& log);

    /// Reads the files again if they have changed.  Keeps the previous certificate while they
    /// cannot be used, because a renewal replaces one file after the other.
    void refresh();
    /// Returns null if the node has no certificate.
    [[nodiscard]] const base::Latest<http::TlsIdentity>* identity() const;
    [[nodiscard]] const api::TlsInfo& info() const { return info_; }

  private:
    void load();
    [[nodiscard]] std::string describe(const http::CertificateError& error) const;

    const logging::Logger& log_;
    http::CertificateFiles files_;
    std::string version_;  // of the files in use
    base::Latest<http::TlsIdentity> identity_;
    api::TlsInfo info_;
};

}  // namespace node
