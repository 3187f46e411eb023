// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace os {

/// Names the calling thread, with at most 15 characters.  A positive `niceness` lets other threads
/// come first if the processor is busy.  With 0, the thread keeps its priority.
void set_up_thread(const char* name, int niceness);

}  // namespace os
