// SPDX-License-Identifier: Apache-2.0
// A failed assertion ends the process, even in the consensus rules, which otherwise have no side
// effects.
#include "base/assert.hpp"

#include <cstdio>
#include <cstdlib>

namespace base {

void assertion_failed(const char* condition, const char* file, int line) {
    std::fprintf(stderr, "jotchain: internal error: assertion failed: %s (%s:%d)\n", condition,
                 file, line);
    std::abort();
}

}  // namespace base
