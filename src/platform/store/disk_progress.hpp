// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstdint>

namespace store {

/// If a thread sets this, SystemDisk raises the counter with each operation of that thread. Another
/// thread can then tell a slow disk from one that does not answer.
inline thread_local std::atomic<std::uint64_t>* disk_progress = nullptr;

inline void count_disk_progress() {
    if (disk_progress != nullptr) ++*disk_progress;
}

}  // namespace store
