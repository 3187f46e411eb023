// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace wallet {

/// Makes OpenSSL overwrite all memory that it frees.  Otherwise, its encoders and decoders leave
/// copies of private keys behind.  It has an effect only before the first use of OpenSSL.
void enable_wiping_in_openssl();

}  // namespace wallet
