// SPDX-License-Identifier: Apache-2.0
#include "store/restored_files.hpp"

#include <filesystem>

#include "os/whole_file.hpp"
#include "store/node_files.hpp"

namespace store {

namespace {

constexpr const char* kPausedEnding = ".paused";

}  // namespace

void end_or_pause_files(const std::string& home) {
    for (const auto& [name, row] : list_home(home)) {
        const auto path = home + '/' + name;
        if (row->after_restore == AfterRestore::ends) std::filesystem::remove_all(path);
        if (row->after_restore == AfterRestore::paused)
            os::write_file(path + kPausedEnding, "", 0600);
    }
    os::sync_directory(home);
}

bool is_paused(const std::string& path) { return std::filesystem::exists(path + kPausedEnding); }

bool end_pause(const std::string& path) {
    if (!std::filesystem::remove(path + kPausedEnding)) return false;
    os::sync_directory(std::filesystem::path{path}.parent_path());
    return true;
}

}  // namespace store
