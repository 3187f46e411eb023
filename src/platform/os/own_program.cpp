// SPDX-License-Identifier: Apache-2.0
#include "os/own_program.hpp"

#include <unistd.h>

#include <cstdlib>
#include <sstream>
#include <string>
#include <system_error>

namespace os {

namespace {

std::filesystem::path read_executable() {
    auto path = std::filesystem::read_symlink("/proc/self/exe").string();
    // The kernel appends this after an upgrade has replaced the file.
    constexpr std::string_view kReplaced = " (deleted)";
    if (path.ends_with(kReplaced)) path.resize(path.size() - kReplaced.size());
    return path;
}

bool is_program(const std::filesystem::path& path) {
    std::error_code ignored;
    return std::filesystem::is_regular_file(path, ignored) && ::access(path.c_str(), X_OK) == 0;
}

}  // namespace

std::filesystem::path own_program() {
    const auto folder = archive_folder();
    return folder ? *folder / "bin/jotchain" : read_executable();
}

std::optional<std::filesystem::path> archive_folder() {
    const auto executable = read_executable();
    if (!executable.string().ends_with("/lib/loader/jotchain")) return std::nullopt;
    return executable.parent_path().parent_path().parent_path();
}

std::optional<std::filesystem::path> find_companion(std::string_view name) {
    if (const auto folder = archive_folder(); folder && is_program(*folder / "bin" / name))
        return *folder / "bin" / name;
    const char* variable = std::getenv("PATH");
    std::istringstream folders{variable != nullptr ? variable : "/usr/bin:/bin"};
    for (std::string folder; std::getline(folders, folder, ':');) {
        auto path = std::filesystem::path{folder} / name;
        if (path.is_absolute() && is_program(path)) return path;
    }
    return std::nullopt;
}

}  // namespace os
