// SPDX-License-Identifier: Apache-2.0
#include "backup/backup.hpp"
#include "cli/common_options.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct BackupOptions {
    cli::CommonOptions common;
    std::string folder;
    bool without_segments = false;
    bool without_files = false;
};

void print_backup(const BackupOptions& options, const backup::BackupResult& result) {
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
    if (manifest.contains(backup::kRegisterPassphraseFile))
        print("It has the key of this register and its passphrase, so give it to nobody.");
    else if (manifest.contains("wallet.jwe"))
        print("Keep the passphrase and the recovery sheet in another place.");
}

void make_backup(const BackupOptions& options) {
    const auto& home = options.common.home;
    const auto result =
        backup::back_up(home, options.folder, !options.without_segments, !options.without_files);
    print_backup(options, result);
    for (const auto& name : result.damaged_files)
        print_error(
            "error: " + home + '/' + name + " is damaged or missing, so the backup lacks " +
            (name.starts_with("attachments/") ? "a good copy of this attached file" : "blocks") +
            ". A running node repairs the file. Keep the older backups, and make a new one "
            "afterwards.");
    if (!result.damaged_files.empty()) throw ExitCode{1};
}

}  // namespace

void add_backup(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "backup",
         .summary = "Copy the keys, the settings, the private values, the blocks and the files.",
         .details = "The node can run meanwhile. The command needs no passphrase, because keys "
                    "and private values stay encrypted. `sha256sum -c SHA256SUMS` checks the "
                    "backup, and `jotchain restore` makes a data directory from it.",
         .example = "jotchain backup /mnt/backups/monday"});
    auto& options = command.make_options<BackupOptions>();
    command.add_text("directory", options.folder, "new or empty directory for the backup")
        .required();
    command.add_flag("--without-segments", options.without_segments,
                     "leave out the files of old blocks, because other nodes keep them");
    command.add_flag("--without-files", options.without_files,
                     "leave out the attached files, because other nodes keep them");
    add_common_options(command, options.common);
    command.set_action([&options] { make_backup(options); });
}

}  // namespace programs
