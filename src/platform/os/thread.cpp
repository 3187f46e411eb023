// SPDX-License-Identifier: Apache-2.0
#include "os/thread.hpp"

#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

namespace os {

void set_up_thread(const char* name, int niceness) {
    ::pthread_setname_np(::pthread_self(), name);
    if (niceness != 0) ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), niceness);
}

}  // namespace os
