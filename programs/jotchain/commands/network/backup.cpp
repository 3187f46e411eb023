// SPDX-License-Identifier: Apache-2.0
#include <filesystem>
#include <system_error>

#include "node/genesis_file.hpp"
#include "node/private_file.hpp"
#include "programs/jotchain/backup_writer.hpp"
#include "programs/jotchain/common_options.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/key_files.hpp"
#include "programs/jotchain/output_folder.hpp"
#include "store/data_dir.hpp"
#include "store/data_format.hpp"

namespace programs {

namespace {

struct BackupOptions {
    CommonOptions common;
    std::string folder;
    bool without_segments = false;
};

void require_keys_or_network(const std::string& home) {
    std::error_code is_missing;
    for (const auto& entry : std::filesystem::directory_iterator{home, is_missing})
        if (entry.path().extension() == ".jwe" || entry.path().filename() == node::kGenesisFile)
            return;
    if (is_missing && is_missing != std::errc::no_such_file_or_directory)
        throw std::system_error{is_missing, home};
    throw UsageError{home + " has no wallet and no network. Choose a data directory with --home."};
}

void print_backup(const BackupOptions& options, const BackupResult& result) {
    const auto& manifest = result.manifest;
    if (options.common.json) {
        const base::Json::Array damaged(result.damaged_files.begin(), result.damaged_files.end());
        return print_json(
            base::Json::object({{"all_blocks", manifest.has_all_blocks},
                                {"bytes", manifest.total_bytes()},
                                {"damaged", damaged},
                                {"files", static_cast<std::int64_t>(manifest.files.size())},
                                {"height", manifest.height.value}}));
    }
    print("Wrote the backup to " + options.folder + ": " + std::to_string(manifest.files.size()) +
          (manifest.files.size() == 1 ? " file, " : " files, ") +
          std::to_string((manifest.total_bytes() + 1023) / 1024) + " KiB" +
          (manifest.height.value > 0 ? ", up to block " + std::to_string(manifest.height.value)
                                     : "") +
          '.');
    if (!manifest.has_all_blocks)
        print("It does not have all older blocks. A restored node needs a peer that has them.");
    if (manifest.contains("wallet.jwe"))
        print("Keep the passphrase and the recovery sheet in another place.");
}

/// From now on, the node counts the deposits for its own key as copies.
void note_backup_of_data_keys(const std::string& home) {
    const auto path = home + '/' + node::kBackedUpFile;
    try {
        if (!std::filesystem::exists(path)) store::write_file(path, "", 0600);
    } catch (const std::system_error& error) {
        print_error(std::string{"warning: The node does not learn of this backup: "} +
                    error.what());
    }
}

void make_backup(const BackupOptions& options) {
    const auto& home = options.common.home;
    require_keys_or_network(home);
    store::check_data_format(home);  // a newer program may have files that this one would leave out
    const auto with_slash = [](const std::string& path) {
        return (std::filesystem::weakly_canonical(std::filesystem::absolute(path)) / "").string();
    };
    if (with_slash(options.folder).starts_with(with_slash(home)))
        throw UsageError{options.folder + " is inside the data directory, so it would be lost with "
                                          "it. Choose a directory on another disk."};
    require_empty_folder(options.folder, {}, "Choose a new directory for each backup.");
    const auto result = write_backup(home, options.folder, !options.without_segments);
    if (result.manifest.contains(kDataKeysFile)) note_backup_of_data_keys(home);
    print_backup(options, result);
    for (const auto& name : result.damaged_files)
        print_error("error: " + home + '/' + name +
                    " is damaged or missing, so the backup lacks blocks. A running node repairs "
                    "the file. Keep the older backups, and make a new one afterwards.");
    if (!result.damaged_files.empty()) throw ExitCode{1};
}

}  // namespace

void add_backup(CommandLine& line) {
    auto& command = line.add(
        {.name = "backup",
         .summary = "Copy the keys, the configuration, the private values and the blocks.",
         .details = "The node can run meanwhile. The command needs no passphrase, because keys "
                    "and private values stay encrypted. `sha256sum -c SHA256SUMS` checks the "
                    "backup, and `jotchain restore` makes a data directory from it.",
         .example = "jotchain backup /mnt/backups/monday"});
    auto& options = command.make_options<BackupOptions>();
    command.add_text("directory", options.folder, "new or empty directory for the backup")
        .required();
    command.add_flag("--without-segments", options.without_segments,
                     "leave out the files of old blocks, because other nodes keep them");
    add_common_options(command, options.common);
    command.set_action([&options] { make_backup(options); });
}

}  // namespace programs
