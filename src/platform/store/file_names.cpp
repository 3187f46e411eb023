// SPDX-License-Identifier: Apache-2.0
#include "store/file_names.hpp"

#include "store/system_disk.hpp"

namespace store {

void adopt_first_log(const std::string& home) {
    SystemDisk disk{home};
    if (!disk.exists(kFirstLogFile) || disk.exists("blocks.log")) return;
    disk.rename(kFirstLogFile, "blocks.log");
    disk.sync_folder("");
}

}  // namespace store
