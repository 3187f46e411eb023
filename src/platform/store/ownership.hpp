// SPDX-License-Identifier: Apache-2.0
// Operators run commands as root in the data directory of the service.  Root keeps its rights for
// that, because it needs them for its own paths, keys and ports.  Afterwards it hands over its
// files.
#pragma once
#include <string>

namespace store {

/// If root runs this for the data directory of another user, that user gets each file in it that
/// belongs to root.  It follows no link, and leaves out what it cannot change.  It does nothing in
/// a directory without a wallet and a network, which may be the wrong one.
void give_files_to_owner(const std::string& home);

}  // namespace store
