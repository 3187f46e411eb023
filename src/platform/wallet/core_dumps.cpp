// SPDX-License-Identifier: Apache-2.0
#include "wallet/core_dumps.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>

#include <cerrno>
#include <system_error>

namespace wallet {

void disable_core_dumps() {
    // Both calls are necessary.  The kernel ignores the limit if core dumps go to a program such as
    // systemd-coredump, and a child process that executes another program inherits only the limit.
    const rlimit none{0, 0};
    if (setrlimit(RLIMIT_CORE, &none) != 0 || prctl(PR_SET_DUMPABLE, 0) != 0)
        throw std::system_error{errno, std::generic_category(), "Cannot disable core dumps"};
}

}  // namespace wallet
