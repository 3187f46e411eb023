// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace lives {

/// Returns the body of a response without its hashes, signatures and times.  It first unpacks
/// tokens, disclosures, streamed files and archives, so that no value can pass as a hash.
std::string make_plain(const std::string& body);

}  // namespace lives
