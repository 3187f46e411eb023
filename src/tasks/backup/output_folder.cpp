// SPDX-License-Identifier: Apache-2.0
#include "backup/output_folder.hpp"

#include <fcntl.h>

#include <algorithm>
#include <system_error>
#include <utility>

#include "client/errors.hpp"
#include "os/file.hpp"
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
    clear();
    std::error_code ignored;
    if (was_created_) fs::remove(path_, ignored);
}

void OutputFolder::clear() {
    std::error_code ignored;
    for (; !written_.empty(); written_.pop_back()) fs::remove(written_.back(), ignored);
}

BackupFile OutputFolder::write(const std::string& name, const Fill& fill) {
    const auto path = path_ / name;
    for (auto folder = path_; const auto& part : fs::path{name}.parent_path()) {
        if (fs::exists(folder /= part)) continue;
        store::create_data_dir(folder);
        written_.push_back(folder);
    }
    const os::File file{path, O_WRONLY | O_CREAT | O_EXCL, 0600};
    written_.push_back(path);
    try {
        fill([&file](std::string_view bytes) { os::write_all(file, bytes); });
    } catch (const std::system_error& error) {
        throw std::system_error{error.code(), "Cannot copy to " + path.string()};
    }
    if (!file.sync()) os::throw_errno(path);
    BackupFile result{name};
    read_mapped(path_, name, [&](std::string_view content) {
        result.bytes = std::ssize(content);
        result.sha256 = base::sha256(content);
    });
    return result;
}

void OutputFolder::write_lists(const BackupManifest& manifest) {
    const auto text = write_manifest(manifest);
    auto files = manifest.files;
    files.push_back({kManifestFile, std::ssize(text), base::sha256(text)});
    sync();
    write_text(kChecksumsFile, write_checksums(files));
    sync();
    write_text(kManifestFile, text);
    sync();
    keep();
}

void read_mapped(const std::string& folder, const std::string& name,
                 const std::function<void(std::string_view)>& use) {
    store::SystemDisk disk{folder};
    const auto file = disk.open(name);
    if (file == nullptr) os::throw_errno(folder + '/' + name);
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
