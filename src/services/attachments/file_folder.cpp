// SPDX-License-Identifier: Apache-2.0
#include "attachments/file_folder.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "base/torrent_root.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"
#include "store/system_disk.hpp"
#include "swarm/encrypted/file_cipher.hpp"

namespace attachments {

namespace fs = std::filesystem;

namespace {

constexpr const char* kDamagedEnding = ".damaged";

std::string subfolder_path(int number) {
    const auto name =
        number == kSubfolders - 1 ? "short" : base::hex(std::string(1, static_cast<char>(number)));
    return std::string{kAttachmentsFolder} + '/' + name;
}

std::string subfolder_path(const FileId& file) {
    return subfolder_path(file.bytes == 2 * sizeof(base::Hash) ? kSubfolders - 1 : file.root[0]);
}

}  // namespace

std::string relative_path(const FileId& file) { return subfolder_path(file) + '/' + file.name(); }

std::optional<FileId> file_at(std::string_view relative, std::int64_t bytes) {
    const auto root = base::hash_from_hex(relative.substr(relative.rfind('/') + 1));
    if (!root || bytes < 1 || relative_path({*root, bytes}) != relative) return std::nullopt;
    return FileId{*root, bytes};
}

std::string FileFolder::index_path() const {
    return home_ + '/' + kAttachmentsFolder + "/index.db";
}

std::string FileFolder::path(const FileId& file) const { return home_ + '/' + relative_path(file); }

std::string FileFolder::subfolder(const FileId& file) const {
    return home_ + '/' + subfolder_path(file);
}

std::string FileFolder::torrent_path(const FileId& file, TorrentVersion version) const {
    return path(file) + (version == TorrentVersion::v1 ? ".v1.torrent" : ".torrent");
}

bool FileFolder::contains(const FileId& file) const {
    std::error_code is_missing;
    return std::cmp_equal(fs::file_size(path(file), is_missing), file.bytes);
}

std::vector<FileId> FileFolder::list(int subfolder) const {
    const auto relative = subfolder_path(subfolder) + '/';
    std::vector<FileId> files;
    if (!fs::exists(home_ + '/' + relative)) return files;
    for (const auto& entry : fs::directory_iterator{home_ + '/' + relative}) {
        std::error_code is_gone;  // the size is then -1
        const auto bytes = static_cast<std::int64_t>(entry.file_size(is_gone));
        if (const auto file = file_at(relative + entry.path().filename().string(), bytes))
            files.push_back(*file);
    }
    return files;
}

fs::file_time_type FileFolder::find_change_time(int subfolder) const {
    std::error_code is_missing;
    return fs::last_write_time(home_ + '/' + subfolder_path(subfolder), is_missing);
}

std::vector<std::string> FileFolder::list_damaged(int subfolder) const {
    const auto relative = subfolder_path(subfolder) + '/';
    std::vector<std::string> paths;
    if (!fs::exists(home_ + '/' + relative)) return paths;
    for (const auto& entry : fs::directory_iterator{home_ + '/' + relative})
        if (entry.path().extension() == kDamagedEnding)
            paths.push_back(relative + entry.path().stem().string());
    return paths;
}

std::int64_t FileFolder::free_bytes() const {
    return static_cast<std::int64_t>(fs::space(home_ + '/' + kAttachmentsFolder).available);
}

void FileFolder::prepare() const {
    const auto folder = home_ + '/' + kAttachmentsFolder;
    store::create_data_dir(folder);
    fs::remove_all(folder + "/incoming");
    store::create_data_dir(folder + "/incoming");
}

std::string FileFolder::incoming_path() const {
    return home_ + '/' + kAttachmentsFolder + "/incoming/" + base::hex(os::random_bytes(12));
}

void FileFolder::add(const std::string& from, const FileId& file) const {
    if (!fs::exists(subfolder(file))) {
        store::create_data_dir(subfolder(file));
        store::SystemDisk disk{home_};
        disk.sync_folder(kAttachmentsFolder);
        disk.sync_folder("");
    }
    fs::permissions(from, fs::perms::owner_read | fs::perms::owner_write);
    swarm::PartFile{from, swarm::PartFile::Mode::read}.move_to(path(file));
    fs::remove(path(file) + kDamagedEnding);
}

void FileFolder::set_aside(const FileId& file) const {
    if (contains(file)) fs::rename(path(file), path(file) + kDamagedEnding);
}

void FileFolder::remove(const FileId& file) const {
    // A file with the same root and another size has the same name.
    if (!contains(file) && fs::exists(path(file))) return;
    for (const auto version : {TorrentVersion::v1, TorrentVersion::v2})
        fs::remove(torrent_path(file, version));
    fs::remove(path(file) + kDamagedEnding);
    fs::remove(path(file));
}

std::optional<std::string> FileFolder::hash(const FileId& file, TorrentVersion version,
                                            const std::stop_token& stop) const {
    constexpr std::int64_t kStepBytes = 256 << 10;
    using Versions = base::TorrentBuilder::Versions;
    if (!contains(file)) return std::nullopt;
    const swarm::PartFile stored{path(file), swarm::PartFile::Mode::read};
    base::TorrentBuilder builder{static_cast<std::uint64_t>(file.bytes),
                                 version == TorrentVersion::v1 ? Versions::both
                                                               : Versions::only_v2};
    for (std::int64_t at = 0; at < file.bytes; at += kStepBytes) {
        if (stop.stop_requested()) throw std::runtime_error{"The node stops."};
        try {
            builder.add(stored.read(at, std::min(at + kStepBytes, file.bytes)));
        } catch (const std::runtime_error&) {
            return std::nullopt;  // a sector cannot be read
        }
    }
    auto torrent = builder.v2(file.name());
    if (torrent.id != file.torrent()) return std::nullopt;
    return version == TorrentVersion::v1 ? builder.v1(file.name()).text : std::move(torrent.text);
}

std::optional<std::string> FileFolder::saved_torrent(const FileId& file,
                                                     TorrentVersion version) const {
    constexpr std::size_t kTorrentBytesMax = 1 << 20;
    if (file.bytes < kLargeFileBytes) return std::nullopt;
    auto text = os::read_file(torrent_path(file, version), kTorrentBytesMax);
    if (!text) return std::nullopt;
    const auto facts = base::read_torrent(*text);
    const bool fits = facts && facts->name == file.name() && facts->length == file.bytes;
    return fits ? text : std::nullopt;
}

void FileFolder::save_torrent(const FileId& file, TorrentVersion version,
                              const std::string& text) const {
    try {
        if (file.bytes >= kLargeFileBytes && saved_torrent(file, version) != text)
            os::write_file(torrent_path(file, version), text, 0600);
    } catch (const std::system_error&) {
        return;  // the node hashes the file again when it needs the torrent
    }
}

}  // namespace attachments
