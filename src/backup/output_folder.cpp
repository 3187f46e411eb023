// SPDX-License-Identifier: Apache-2.0
#include "backup/output_folder.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <system_error>
#include <utility>

#include "client/errors.hpp"
#include "store/data_dir.hpp"
#include "store/system_disk.hpp"

namespace backup {

using namespace client;

namespace fs = std::filesystem;

OutputFolder::OutputFolder(fs::path path)
    : path_{std::move(path)}, was_created_{!fs::exists(path_)} {
    store::create_data_dir(path_);
}

OutputFolder::~OutputFolder() {
    if (is_kept_) return;
    std::error_code ignored;
    for (; !written_.empty(); written_.pop_back()) fs::remove(written_.back(), ignored);
    if (was_created_) fs::remove(path_, ignored);
}

BackupFile OutputFolder::write(const std::string& name, const Fill& fill) {
    const auto path = path_ / name;
    for (auto folder = path_; const auto& part : fs::path{name}.parent_path()) {
        if (fs::exists(folder /= part)) continue;
        store::create_data_dir(folder);
        written_.push_back(folder);
    }
    const wallet::File file{path, O_WRONLY | O_CREAT | O_EXCL, 0600};
    written_.push_back(path);
    try {
        fill(file);
    } catch (const std::system_error& error) {
        throw std::system_error{error.code(), "Cannot copy to " + path.string()};
    }
    if (fsync(file.descriptor()) != 0) store::throw_errno(path);
    BackupFile result{name};
    read(name, [&](std::string_view content) {
        result.bytes = std::ssize(content);
        result.sha256 = base::sha256(content);
    });
    return result;
}

BackupFile OutputFolder::copy(const std::string& name, const wallet::File& from,
                              std::int64_t bytes_max) {
    constexpr std::int64_t kPartBytes = 256 * 1024;
    return write(name, [&](const wallet::File& to) {
        std::string part;
        for (auto left = bytes_max; left > 0; left -= std::ssize(part)) {
            part.clear();
            if (!wallet::read_some(from, static_cast<std::size_t>(std::min(left, kPartBytes)),
                                   part))
                return;
            wallet::write_all(to, part);
        }
    });
}

void OutputFolder::read(const std::string& name,
                        const std::function<void(std::string_view)>& use) const {
    store::SystemDisk disk{path_};
    const auto file = disk.open(name);
    if (file == nullptr) store::throw_errno(path_ / name);
    if (file->size() == 0) return use("");
    const auto mapping = file->map(file->size(), disk::Access::sequential);
    use({mapping.get(), file->size()});
}

void OutputFolder::sync() const {
    for (const auto& path : written_)
        if (fs::is_directory(path)) store::SystemDisk{path}.sync_folder("");
    store::SystemDisk disk{path_};
    disk.sync_folder("");
    if (was_created_) disk.sync_folder("..");
}

void require_empty_folder(const std::string& path, std::initializer_list<std::string_view> ignored,
                          const std::string& advice) {
    if (!fs::exists(path)) return;
    if (!fs::is_directory(path)) throw UsageError{path + " is not a directory. " + advice};
    for (const auto& entry : fs::directory_iterator{path}) {
        const auto name = entry.path().filename().string();
        if (name != store::kLostAndFound && std::ranges::find(ignored, name) == ignored.end())
            throw UsageError{path + " is not empty: it contains " + name + ". " + advice};
    }
}

}  // namespace backup
