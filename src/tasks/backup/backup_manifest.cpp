// SPDX-License-Identifier: Apache-2.0
#include "backup/backup_manifest.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>

#include "attachments/file_folder.hpp"
#include "base/blocks_file.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "os/whole_file.hpp"
#include "read_log/day_files.hpp"
#include "store/checked_json.hpp"
#include "store/file_names.hpp"
#include "store/node_files.hpp"

namespace backup {

using namespace client;
using base::Json;

namespace {

constexpr std::int64_t kBackupFileBytesMax = std::int64_t{1} << 44;  // so that no sum overflows

bool is_attached_file(const BackupFile& file) {
    return attachments::file_at(file.name, file.bytes).has_value();
}

bool may_be_in_backup(std::string_view name) {
    constexpr std::string_view kSegments = "segments/";
    if (name.starts_with(kSegments))
        return base::segment_number(name.substr(kSegments.size())).has_value();
    if (name == kAttemptsCopy || read_log::parse_day_file(name)) return true;
    const auto* row = store::find_node_file(name);
    return row != nullptr && row->copying != store::Copying::never &&
           (row->is_copied_whole() || !name.contains('/')) && !name.contains('\\') &&
           base::is_utf8(name) && !base::has_control(name);
}

std::optional<BackupFile> parse_backup_file(const Json& json) {
    if (!base::has_members(json, {"bytes", "name", "sha256"})) return std::nullopt;
    const auto* name = json.find("name")->string();
    const auto* bytes = json.find("bytes")->integer();
    const auto* digits = json.find("sha256")->string();
    if (name == nullptr || bytes == nullptr || digits == nullptr) return std::nullopt;
    const auto hash = base::hash_from_hex(*digits);
    if (!hash || *bytes < 0 || *bytes > kBackupFileBytesMax) return std::nullopt;
    return BackupFile{*name, *bytes, *hash};
}

}  // namespace

bool BackupManifest::contains(std::string_view name) const {
    return std::ranges::any_of(files, [&](const BackupFile& file) { return file.name == name; });
}

bool BackupManifest::has_network() const {
    return seals_network.value_or(contains(store::kGenesisFile));
}

std::int64_t BackupManifest::total_bytes() const {
    std::int64_t sum = 0;
    for (const auto& file : files) sum += file.bytes;
    return sum;
}

bool is_backup_name(std::string_view name) {
    // Attached files of 64 bytes have a folder of their own.
    return may_be_in_backup(name) || attachments::file_at(name, 1) ||
           attachments::file_at(name, 64);
}

std::string write_manifest(const BackupManifest& manifest) {
    Json::Array files;
    for (const auto& file : manifest.files)
        files.push_back(Json::object(
            {{"bytes", file.bytes}, {"name", file.name}, {"sha256", base::hex(file.sha256)}}));
    const auto& present = manifest.present;
    auto json = Json::object({{"all_blocks", manifest.has_all_blocks},
                              {"created", manifest.created.seconds},
                              {"files", files},
                              {"format", kBackupFormat},
                              {"height", manifest.height.value}});
    if (present) json.set("present", Json::Array(present->begin(), present->end()));
    if (manifest.seals_network) json.set("network", *manifest.seals_network);
    return store::write_checked_json(json) + '\n';
}

std::string write_checksums(const std::vector<BackupFile>& files) {
    std::string text;
    for (const auto& file : files) text += base::hex(file.sha256) + "  " + file.name + '\n';
    return text;
}

BackupManifest read_manifest(const std::string& folder) {
    namespace fs = std::filesystem;
    const auto path = folder + '/' + kManifestFile;
    if (!fs::exists(folder))
        throw RefusedError{folder +
                           " does not exist. Check the path, and that its disk is mounted."};
    if (!fs::is_regular_file(fs::symlink_status(path)))
        throw RefusedError{folder + " is not a complete backup, because it has no file " +
                           kManifestFile +
                           ". Pass the place on the recovery sheet, or a directory that `jotchain "
                           "backup` has written."};
    if (fs::file_size(path) > kManifestBytesMax) return parse_manifest("", path);
    return parse_manifest(os::read_file(path, kManifestBytesMax).value_or(""), path);
}

BackupManifest parse_manifest(std::string_view text, const std::string& name) {
    const RefusedError damaged{name + " is damaged. Use another backup."};
    const auto json = store::parse_checked_json(text);
    const auto* format = json ? json->find("format") : nullptr;
    if (format != nullptr && format->integer() != nullptr && *format->integer() > kBackupFormat)
        throw RefusedError{"A newer version of jotchain has written " + name +
                           ". Install that version to restore the backup."};
    if (format == nullptr || format->integer() == nullptr || *format->integer() < 1 ||
        !base::has_members(*json, {"all_blocks", "created", "files", "format", "height"},
                           {"network", "present"}))
        throw damaged;
    const auto* all_blocks = json->find("all_blocks")->boolean();
    const auto* created = json->find("created")->integer();
    const auto* files = json->find("files")->array();
    const auto* height = json->find("height")->integer();
    if (all_blocks == nullptr || created == nullptr || files == nullptr || height == nullptr)
        throw damaged;
    BackupManifest manifest{{*created}, {*height}, *all_blocks, {}};
    if (json->find("present")) manifest.present = base::loose::list_texts(*json, "present");
    if (const auto* network = json->find("network"))
        manifest.seals_network = *network == Json{true};
    std::set<std::string> names;
    for (const auto& entry : *files) {
        auto file = parse_backup_file(entry);
        if (!file || !names.insert(file->name).second) throw damaged;
        if (!may_be_in_backup(file->name) && !is_attached_file(*file) &&
            !(manifest.is_sealed() && file->name == kSealedFile))
            throw RefusedError{name + " lists the file " + base::quote_json(file->name) +
                               ", which does not belong in a backup. Do not trust this backup."};
        manifest.files.push_back(std::move(*file));
    }
    if (manifest.is_sealed() && !manifest.contains(kSealedFile)) throw damaged;
    return manifest;
}

}  // namespace backup
