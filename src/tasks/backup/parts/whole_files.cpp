// SPDX-License-Identifier: Apache-2.0
#include "backup/parts/whole_files.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <string_view>
#include <utility>
#include <vector>

#include "client/home_owner.hpp"
#include "log/notes.hpp"
#include "store/config_location.hpp"

namespace backup {

namespace {

std::string locate_original(const std::string& home, const std::string& name) {
    return name == kMachineConfigCopy ? store::kServiceConfigFile : home + '/' + name;
}

/// The files that come with the entries of forms never change, and can be more than a process may
/// keep open.
bool is_sent_file(std::string_view name) {
    return name.starts_with("inbox.") && name.ends_with(".file");
}

std::vector<store::HomeEntry> list_whole_files(const WholeFiles& files) {
    auto entries = store::list_home(files.home);
    std::erase_if(entries, [&files](const store::HomeEntry& entry) {
        return !entry.row->is_copied_whole() ||
               (entry.name == kRegisterPassphraseFile &&
                !std::filesystem::exists(files.home + '/' + kPrivateRegisterFile));
    });
    if (files.has_machine_config)
        entries.push_back({kMachineConfigCopy, store::find_node_file(kMachineConfigCopy)});
    return entries;
}

}  // namespace

os::File open_home_file(const std::string& home, const std::string& name) {
    const auto path = locate_original(home, name);
    auto file = os::File::try_open(path, O_RDONLY | O_NONBLOCK);
    if (!file.is_open() && errno != ENOENT) os::throw_errno(path);
    if (file.is_open() && name != kMachineConfigCopy)
        client::refuse_foreign_file(home, file.descriptor(), path);
    return file;
}

std::string read_to_end(const os::File& file) {
    constexpr std::size_t kPieceBytes = 4'096;
    std::string text;
    while (os::read_some(file, kPieceBytes, text)) {
    }
    return text;
}

FileStamps WholeFiles::stamp() const {
    FileStamps stamps;
    for (const auto& [name, row] : list_whole_files(*this)) {
        struct stat file{};
        if (row->is_replaced_by_increments() && is_backup_name(name) &&
            ::stat(locate_original(home, name).c_str(), &file) == 0)
            stamps[name] = fmt::format("{} {} {}.{}", file.st_ino, file.st_size,
                                       file.st_ctim.tv_sec, file.st_ctim.tv_nsec);
    }
    return stamps;
}

bool WholeFiles::is_readable(const std::string& name) const {
    return ::access(locate_original(home, name).c_str(), R_OK) == 0;
}

/// Key files change together under the lock, and a spare file is overwritten under it.  The lock
/// ends before the output begins, which a slow download could make last.
void WholeFiles::copy(const Filter& is_wanted, Output& output, BackupManifest& manifest) const {
    std::map<std::string, os::File> opened;
    std::map<std::string, std::string> texts;
    std::vector<std::string> unchanging;
    auto lock = os::lock_directory(home, os::LockMode::shared);
    for (const auto& entry : list_whole_files(*this)) {
        if (!is_wanted(entry)) continue;
        const auto& name = entry.name;
        if (!is_backup_name(name)) {
            logging::write_note("warning: The backup lacks " + name +
                                ", because of its unusual name.");
            continue;
        }
        if (is_sent_file(name)) {
            unchanging.push_back(name);
            continue;
        }
        auto file = open_home_file(home, name);
        if (!file.is_open()) continue;
        if (entry.row->on_full_disk == store::OnFullDisk::spare)
            texts[name] = read_to_end(file);
        else
            opened[name] = std::move(file);
    }
    lock.close();
    for (const auto& [name, text] : texts) manifest.files.push_back(output.write_text(name, text));
    for (const auto& [name, file] : opened) manifest.files.push_back(output.copy(name, file));
    for (const auto& name : unchanging)
        if (const auto file = open_home_file(home, name); file.is_open())
            manifest.files.push_back(output.copy(name, file));
}

}  // namespace backup
