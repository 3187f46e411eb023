// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace base {

/// Combines one lambda for each alternative of a variant, for std::visit.  The call does not
/// compile if an alternative has no lambda.
template <class... Functions>
struct Overloaded : Functions... {
    using Functions::operator()...;
};

}  // namespace base
