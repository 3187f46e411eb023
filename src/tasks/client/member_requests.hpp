// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "jose/jws.hpp"

namespace client {

/// While this object exists, a request to a closed network signs in with this key if the node
/// refuses that of the wallet.  A command that replaces the wallet's key needs it to see the
/// result.
class ReplacingKey {
  public:
    /// `key` may be null, and must outlive this object.
    explicit ReplacingKey(jose::Signer* key);
    ~ReplacingKey();
    ReplacingKey(const ReplacingKey&) = delete;
    ReplacingKey& operator=(const ReplacingKey&) = delete;
};

}  // namespace client
