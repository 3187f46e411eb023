// SPDX-License-Identifier: Apache-2.0
// How a server provides HTTPS, as a key file in its data directory.  Each backup has this file, so
// the command on any recovery sheet brings the same server back.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace hosting {

/// It has the passphrase of the node's wallet.
inline constexpr const char* kSavedHttpsFile = "https.settings.jwe";
inline constexpr const char* kSavedHttpsType = "json";

struct SavedHttps {
    std::string authority = {};       // empty: the operator has a proxy
    std::string authority_root = {};  // as in ServerRequest
    std::string internal_root = {};   // PEM of the root certificate of Caddy's own authority
    std::string internal_key = {};    // PEM of its key
    bool operator==(const SavedHttps&) const = default;
};

std::string write_saved_https(const SavedHttps& https);
/// The node could have written the text, so this checks it like options.  Throws UsageError.
SavedHttps parse_saved_https(std::string_view text);

// The following functions need root, and throw std::runtime_error.

/// Writes the file from the present state of this machine.
void save_https();
/// Does so for a server that an earlier release has set up, or whose passphrase is newer.
void refresh_saved_https();
/// Returns nullopt if the file is missing, and also, with a warning, if it cannot be used.
std::optional<SavedHttps> read_saved_https();
/// Gives Caddy the root that the devices trust, unless it has one.
void install_internal_root(const SavedHttps& https);

}  // namespace hosting
