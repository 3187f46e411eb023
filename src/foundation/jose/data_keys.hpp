// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "jose/secret.hpp"

namespace jose {

/// The keys with which a node protects private values.  The file `private.jwe` contains them.
struct DataKeys {
    Secret store;      // 32 bytes for A256GCM; encrypts the values on the disk
    Secret agreement;  // 32 bytes of a private X25519 key; other nodes encrypt values for it
};

}  // namespace jose
