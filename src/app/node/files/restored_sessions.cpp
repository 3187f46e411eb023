// SPDX-License-Identifier: Apache-2.0
#include "node/files/restored_sessions.hpp"

#include <cstddef>
#include <filesystem>

#include "node/no_space.hpp"
#include "store/restore_mark.hpp"

namespace node {

void end_restored_sessions(const store::DataDir& dir, const std::string& home) {
    constexpr const char* kSeenFile = "restored.seen";
    constexpr std::size_t kSeenBytesMax = 65'536;
    const std::filesystem::path folder{home};
    const auto mark = folder / store::kRestoreMarkFile;
    if (!exists(mark)) {
        std::filesystem::remove(folder / kSeenFile);
        return;
    }
    const auto changed = std::to_string(last_write_time(mark).time_since_epoch().count());
    if (dir.read_file(kSeenFile, kSeenBytesMax) == changed) return;
    remove_all(folder / "sign_on.sessions");
    dir.remove_file("sessions.json");
    write_if_space([&] { dir.write_file(kSeenFile, changed, 0600); });
}

}  // namespace node
