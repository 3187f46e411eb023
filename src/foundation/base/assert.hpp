// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace base {

/// Prints the condition on stderr and aborts the process.  Called by `JOT_ASSERT`.
[[noreturn]] void assertion_failed(const char* condition, const char* file, int line);

}  // namespace base

/// Checks what is always true unless this program has a bug.  Input from outside is not checked
/// with it, but refused with a `Fault`.  The check is active in every build.
#define JOT_ASSERT(condition) \
    ((condition) ? void() : ::base::assertion_failed(#condition, __FILE__, __LINE__))
