// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/wallet/passphrase_change.hpp"

#include "backup/encryption/folder_key.hpp"
#include "backup/scheduled.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "hosting/saved_https.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/wallet/new_wallet.hpp"
#include "wallet/hsm_signer.hpp"
#include "wallet/key_file.hpp"

namespace programs {

using namespace client;

namespace fs = std::filesystem;

namespace {

/// The passphrase has changed already, so a failure is only a warning.  The status repeats it.
void back_up_for_new_sheet(const std::string& home) try {
    print_error("Keep the old sheet as long as `jotchain backups list` shows backups that need it. "
                "The command now makes a backup for the new one.");
    backup::run_backup(home);
} catch (const std::exception& error) {
    print_error("warning: Only the old sheet restores this node until `jotchain backups run` "
                "succeeds. " +
                std::string{error.what()});
}

}  // namespace

void add_passphrase_change_options(cli::Command& command, PassphraseChangeOptions& options) {
    const auto file =
        command.add_text("--new-passphrase-file FILE", options.new_passphrase_file,
                         "file whose first line is the new passphrase (default: a prompt)");
    add_generate_option(command, options.generated_file).excludes(file);
    add_sheet_options(command, options.sheet);
    add_common_options(command, options.common, {.wallet = true});
}

std::vector<fs::path> find_encrypted_files(const cli::CommonOptions& common) {
    std::vector<fs::path> paths{find_wallet_file(common)};
    if (paths.front().filename() == "wallet.jwe")
        for (const char* name : {kDataKeysFile, kPreviousKeyFile, hosting::kSavedHttpsFile})
            paths.push_back(paths.front().parent_path() / name);
    std::erase_if(paths, [](const fs::path& path) {
        return !fs::exists(path) || wallet::is_hsm_wallet(wallet::read_key_file(path));
    });
    if (paths.empty())
        throw UsageError{"This wallet has no passphrase, because its key is in an HSM. Change the "
                         "PIN with the tools of the HSM."};
    for (const auto& path : paths)
        if (fs::is_symlink(path))
            throw UsageError{path.string() +
                             " is a symbolic link, and its target would keep the old passphrase. "
                             "Choose the target with --home and --wallet."};
    return paths;
}

void change_passphrase(const PassphraseChangeOptions& options, const std::vector<fs::path>& paths,
                       const DecryptedFile& opened) {
    const auto& first = paths.front();
    RecoverySheet sheet{options.sheet, first};
    const auto passphrase =
        options.generated_file.empty()
            ? choose_passphrase(read_passphrase(options.new_passphrase_file), first)
            : generate_passphrase_file(options.generated_file);
    std::vector<wallet::Replacement> replacements;
    base::Json::Array changed;
    const auto add = [&](const fs::path& path, const DecryptedFile& file) {
        const auto type = path.filename() == kDataKeysFile              ? wallet::kJwkSetType
                          : path.filename() == hosting::kSavedHttpsFile ? hosting::kSavedHttpsType
                                                                        : wallet::kJwkType;
        replacements.push_back(
            {path.filename(), file.text,
             wallet::encrypt_keys(file.plaintext.bytes, passphrase->bytes, type)});
        changed.emplace_back(path.string());
    };
    add(first, opened);
    for (const auto& path : paths) {
        if (path == first) continue;
        if (const auto file =
                try_passphrases(path, wallet::read_key_file(path), {opened.passphrase}))
            add(path, *file);
        else
            print_error("warning: " + path.string() +
                        " has a different passphrase, which was not changed.");
    }
    sheet.add_replacements(passphrase, replacements);
    wallet::replace_files(first.parent_path(), replacements);
    sheet.print();
    backup::update_folder_key(first.parent_path(), passphrase);
    if (sheet.has_place()) back_up_for_new_sheet(first.parent_path());
    if (options.common.json) return print_json(base::Json::object({{"changed", changed}}));
    for (const auto& path : changed) print("Changed the passphrase of " + *path.string() + '.');
    print("If a node reads the passphrase from a file, write the new one into it.");
    print(std::string{sheet.has_place() ? "" : "Make a new backup. "} +
          "Older copies still open with the old passphrase, and with the old recovery sheet.");
}

}  // namespace programs
