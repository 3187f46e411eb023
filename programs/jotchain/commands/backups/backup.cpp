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

void print_backup(const BackupOptions& options, const backup::WrittenFolder& written) {
    const auto& result = written.result;
    const auto& manifest = result.manifest;
    if (options.common.json) {
        const base::Json::Array damaged(result.damaged_files.begin(), result.damaged_files.end());
        return print_json(
            base::Json::object({{"all_blocks", manifest.has_all_blocks},
                                {"bytes", manifest.total_bytes()},
                                {"damaged", damaged},
                                {"encrypted", written.outer.is_sealed()},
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
    if (written.outer.is_sealed())
        print(written.outer.contains(backup::kSheetFile)
                  ? "It is encrypted. The present passphrase opens it, and so does the recovery "
                    "sheet. Keep them in another place."
                  : "It is encrypted, and only the present passphrase opens it. Keep that in "
                    "another place.");
    if (manifest.contains(backup::kRegisterPassphraseFile))
        print("It has the key of this register and its passphrase, so give it to nobody.");
}

void make_backup(const BackupOptions& options) {
    const auto& home = options.common.home;
    const auto written = backup::back_up(options.common, options.folder, !options.without_segments,
                                         !options.without_files);
    const auto& result = written.result;
    print_backup(options, written);
    if (!written.outer.is_sealed())
        print_error("warning: The backup is not encrypted, because " + home +
                    " has no wallet with a passphrase of yours. Protect it like that directory.");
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
         .details =
             "The node can run meanwhile. The backup is encrypted, and the passphrase or the "
             "recovery sheet of the node's wallet opens it. Writing it needs neither, "
             "once the node has run. "
             "`sha256sum -c SHA256SUMS` checks the backup, and `jotchain restore` makes a "
             "data directory from it.",
         .example = "jotchain backup /mnt/backups/monday"});
    auto& options = command.make_options<BackupOptions>();
    command.add_text("directory", options.folder, "new or empty directory for the backup")
        .required();
    command.add_flag("--without-segments", options.without_segments,
                     "leave out the files of old blocks, because other nodes keep them");
    command.add_flag("--without-files", options.without_files,
                     "leave out the attached files, because other nodes keep them");
    add_common_options(command, options.common, {.passphrase = true});
    command.set_action([&options] { make_backup(options); });
}

}  // namespace programs
