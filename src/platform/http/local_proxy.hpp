// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace http {

/// Returns true if the server on port 443 of 127.0.0.1 has a certificate for this host name.  It
/// does not check who has signed the certificate, and sends no request.
bool has_local_certificate(const std::string& host);

}  // namespace http
