// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace wallet {

/// Disables core dumps of this process, and debugging by the same user, until it ends.  Must be
/// called before a passphrase or a private key is in memory, because a core file would contain it
/// in plain text.  Throws std::system_error.
void disable_core_dumps();

}  // namespace wallet
