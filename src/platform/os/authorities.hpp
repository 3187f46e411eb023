// SPDX-License-Identifier: Apache-2.0
// OpenSSL, libcurl and libtorrent look for certificate authorities where the system that has built
// them keeps them.  The portable archive takes Debian's builds to other systems.
#pragma once
#include <filesystem>
#include <optional>

namespace os {

/// Returns the file in which the system below `root` keeps its certificate authorities.
std::optional<std::filesystem::path> find_system_authorities(
    const std::filesystem::path& root = "/");

/// Names this file in SSL_CERT_FILE, which every user of TLS reads, unless the variable has a
/// value.  Requires: the process has no other thread yet.
void trust_system_authorities();

}  // namespace os
