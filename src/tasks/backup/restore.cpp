// SPDX-License-Identifier: Apache-2.0
#include "backup/restore.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <filesystem>

#include "backup/output_folder.hpp"
#include "backup/own_files.hpp"
#include "backup/parts/attempt_lines.hpp"
#include "backup/records.hpp"
#include "backup/stream.hpp"
#include "base/blocks_file.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "os/file.hpp"
#include "store/file_names.hpp"
#include "store/ownership.hpp"
#include "store/restore_mark.hpp"
#include "store/restored_files.hpp"
#include "store/system_disk.hpp"

namespace backup {

using namespace client;

namespace {

namespace fs = std::filesystem;

/// The files wait in this folder of the data directory until all of them are checked.
constexpr const char* kRestoreFolder = "restore.new";

/// Copies a file of the backup.  It checks the copy, because the original can change meanwhile.
void restore_file(const std::string& folder, const BackupFile& listed, Output& output,
                  const char* consequence) {
    const auto path = fs::path{folder} / listed.name;
    const auto refuse = [&](const char* problem) {
        return RefusedError{path.string() + problem + consequence};
    };
    const auto status = fs::symlink_status(path);
    if (!fs::exists(status)) throw refuse(" is missing");
    // A link could make root copy a secret file, and a pipe would never end.
    if (!fs::is_regular_file(status)) throw refuse(" is not a regular file");
    for (fs::path parent{folder}; const auto& part : fs::path{listed.name}.parent_path())
        if (fs::is_symlink(parent /= part)) throw refuse(" is not a regular file");
    const os::File file{path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK};
    const auto copy = output.copy(listed.name, file, listed.bytes + 1);
    if (copy.bytes != listed.bytes || copy.sha256 != listed.sha256)
        throw refuse(" does not match its checksum");
}

/// A node cannot start without the genesis file or the segments, so these two come last.
void move_restored_files(const std::string& home) {
    store::SystemDisk disk{home};
    const auto move = [&](const std::string& name) {
        if (const auto from = disk::join(kRestoreFolder, name); disk.exists(from))
            disk.rename(from, name);
        disk.sync_folder("");
    };
    for (const auto& name : disk.list(kRestoreFolder))
        if (name != "segments" && name != store::kGenesisFile) move(name);
    move("segments");
    move(store::kGenesisFile);
    disk.remove(kRestoreFolder);
}

fs::path clear_restore_folder(const std::string& home) {
    require_empty_home(home);  // again, now that no node can start
    fs::remove_all(fs::path{home} / kRestoreFolder);
    return fs::path{home} / kRestoreFolder;
}

}  // namespace

void require_empty_home(const std::string& home) {
    require_empty_folder(
        home,
        {"lock", "format_version", kRestoreFolder, kSshKeyFile, kSshPublicKeyFile, kSshHostsFile},
        "A restore never overwrites files. Move the directory away, or choose "
        "another one with --home.");
}

RestoredHome::RestoredHome(const std::string& home)
    : home_{home}, dir_{home}, output_{clear_restore_folder(home)} {}

void RestoredHome::complete(const BackupManifest& manifest, bool has_node_wallet) {
    // The height 0 makes the first start look for a gap, and wait for the blocks in it.
    if (!manifest.has_all_blocks && !manifest.contains("missing_blocks"))
        output_.write_text("missing_blocks", "0 segments/" + base::segment_name(0) + '\n');
    if (manifest.has_network())
        output_.write_text(store::kLastBackupFile,
                           base::write_json(describe_last_backup(manifest)) + '\n');
    unpack_attempt_lines(output_.folder());
    output_.sync();
    if (has_node_wallet) store::write_restore_mark(dir_, {});
    if (manifest.contains(kDataKeysFile)) dir_.write_file(store::kBackedUpFile, "", 0600);
    // The copies at a place count only while the node can check them.
    if (manifest.contains(kDataKeysFile) && !fs::exists(output_.folder() + '/' + kPlaceFile))
        note_copied_values(output_.folder(), now());
    store::end_or_pause_files(output_.folder());  // a node without a wallet gets no mark
    output_.keep();
    move_restored_files(home_);
    store::give_files_to_owner(home_);
}

void check_files(const std::string& folder, const BackupManifest& manifest,
                 const char* consequence) {
    StreamOutput nowhere{[](std::string_view) {}};
    for (const auto& file : manifest.files) restore_file(folder, file, nowhere, consequence);
}

void require_space(const std::string& home, const BackupManifest& manifest) {
    if (const auto free = fs::space(home).available;
        free < static_cast<std::uintmax_t>(manifest.total_bytes()))
        throw RefusedError{"The backup has " + std::to_string(manifest.total_bytes() >> 20) +
                           " MiB, but " + home + " has only " + std::to_string(free >> 20) +
                           " MiB of free space."};
}

void restore_files(const std::string& folder, const BackupManifest& manifest,
                   const std::string& home, bool has_node_wallet) {
    RestoredHome restored{home};
    require_space(home, manifest);
    for (const auto& file : manifest.files)
        restore_file(folder, file, restored.output(), kNothingRestored);
    restored.complete(manifest, has_node_wallet);
}

}  // namespace backup
