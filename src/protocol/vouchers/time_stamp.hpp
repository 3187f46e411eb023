// SPDX-License-Identifier: Apache-2.0
// Time stamps of RFC 3161.  Certificates are checked at the time of the stamp, so a stamp outlives
// them.  Revocation is not checked.
#pragma once
#include "vouchers/signed_note.hpp"

namespace vouchers {

inline constexpr std::size_t kStampBytesMax = std::size_t{16} * 1024;

/// Returns a request in DER that asks for the authority's certificate.  The nonce is made of the 8
/// random bytes.
std::string write_stamp_request(const base::Hash& hash, std::string_view random);
/// Returns the token in the authority's response, if it answers this request.
Checked<std::string> take_stamp(std::string_view response, std::string_view random);

struct TimeStamp {
    base::Time time;            // the latest that its accuracy allows
    std::string authority;      // the name in its certificate
    base::Hash certificates{};  // of all those in the token
    base::Hash issuer{};        // of the name of that which has issued the signer's certificate
    bool is_trusted = false;    // a certificate of the verifier vouches for the name
};

/// Returns the number of certificates in a PEM text, or 0 if one is damaged.
std::size_t count_certificates(std::string_view pem);
/// Checks that a token is about the hash, and that the certificate in it has signed it.
Checked<TimeStamp> check_stamp(std::string_view token, const base::Hash& hash,
                               std::string_view trusted_pem = {});

}  // namespace vouchers
