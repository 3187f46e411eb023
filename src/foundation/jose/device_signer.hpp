// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "jose/jws.hpp"

namespace jose {

/// A signer whose key is outside of this process.  `sign` can take very long, and can succeed again
/// after it has failed.
class DeviceSigner : public Signer {};

}  // namespace jose
