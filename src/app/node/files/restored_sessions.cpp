// SPDX-License-Identifier: Apache-2.0
#include "node/files/restored_sessions.hpp"

#include <cstddef>
#include <filesystem>

#include "base/no_space.hpp"
#include "node/tick.hpp"
#include "published/offer.hpp"
#include "read_log/log_writer.hpp"
#include "store/restore_mark.hpp"
#include "store/restored_files.hpp"

namespace node {

namespace {

constexpr const char* kSeenFile = "restored.seen";

std::string read_mark_time(const std::string& home) {
    const auto changed = std::filesystem::last_write_time(home + '/' + store::kRestoreMarkFile);
    return std::to_string(changed.time_since_epoch().count());
}

}  // namespace

void note_restore_mark(const store::DataDir& dir, const std::string& home) {
    base::write_if_space([&] { dir.write_file(kSeenFile, read_mark_time(home), 0600); });
}

void end_restored_sessions(const store::DataDir& dir, const std::string& home) {
    constexpr std::size_t kSeenBytesMax = 65'536;
    const std::filesystem::path folder{home};
    const auto mark = folder / store::kRestoreMarkFile;
    if (!exists(mark)) {
        std::filesystem::remove(folder / kSeenFile);
        return;
    }
    if (dir.read_file(kSeenFile, kSeenBytesMax) == read_mark_time(home)) return;
    store::end_or_pause_files(home);
    published::suspend_views(home);
    read_log::record_restore(home, wall_clock());
    note_restore_mark(dir, home);
}

}  // namespace node
