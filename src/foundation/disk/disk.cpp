// SPDX-License-Identifier: Apache-2.0
#include "disk/disk.hpp"

namespace disk {

std::string folder_of(const std::string& path) {
    const auto slash = path.rfind('/');
    return slash == std::string::npos ? "" : path.substr(0, slash);
}

std::string join(const std::string& folder, std::string_view name) {
    return (folder.empty() ? folder : folder + '/') + std::string{name};
}

std::optional<std::string> read_file(Disk& disk, const std::string& path, std::size_t bytes_max) {
    const auto file = disk.open(path);
    if (!file) return std::nullopt;
    return file->read_at(0, bytes_max);
}

void replace_file(Disk& disk, const std::string& path, std::string_view bytes) {
    const auto temporary = path + ".new";
    const auto file = disk.create(temporary);
    file->append(bytes);
    file->sync();
    disk.rename(temporary, path);
    disk.sync_folder(folder_of(path));
}

}  // namespace disk
