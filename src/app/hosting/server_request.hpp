// SPDX-License-Identifier: Apache-2.0
// What the operator asks of `jotchain setup --domain`.
#pragma once
#include <string>

namespace hosting {

inline constexpr const char* kLetsEncrypt = "https://acme-v02.api.letsencrypt.org/directory";
/// Caddy signs the certificate with an authority of its own.
inline constexpr const char* kInternalAuthority = "internal";

/// Texts in it go into units and a Caddyfile, so they must come from the functions below.
struct ServerRequest {
    std::string domain;
    std::string authority;       // empty: that of the last run, or else Let's Encrypt
    std::string authority_root;  // PEM; empty: the system trusts the directory
    bool uses_caddy = true;      // false: the operator has a proxy
    bool awaits_https = false;   // the three members above will come from the restored files
    std::string backup_place;    // empty: there is none
    bool changes_place = false;  // or the domain, which the sheet names too
    bool needs_sheet = false;    // the operator has no recovery sheet yet
    std::string restore_source;  // may be empty
    bool needs_restic = false;
};

// Each of these returns its argument in the normal form, or throws UsageError.

std::string check_domain(std::string text);
/// Accepts the address of an ACME directory, and kInternalAuthority.
std::string check_authority(const std::string& text);
/// `file` is the name of the file with this text.
std::string check_authority_root(const std::string& text, const std::string& file);

/// Returns false for names that exist only in private networks.  Requires: a checked domain.
bool may_be_public(const std::string& domain);

}  // namespace hosting
