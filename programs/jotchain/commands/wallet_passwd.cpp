// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/key_files.hpp"
#include "wallet/hsm_signer.hpp"
#include "wallet/key_file.hpp"
#include "wallet/replace_files.hpp"

namespace programs {

namespace fs = std::filesystem;

namespace {

struct WalletPasswdOptions {
    CommonOptions common;
    std::string new_passphrase_file;
    std::string generated_file;
};

/// Returns the encrypted files that belong to the wallet.
std::vector<fs::path> find_encrypted_files(const CommonOptions& common) {
    std::vector<fs::path> paths{find_wallet_file(common)};
    if (paths.front().filename() == "wallet.jwe")
        for (const char* name : {kDataKeysFile, kPreviousKeyFile})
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

void change_passphrase(const WalletPasswdOptions& options) {
    const auto& common = options.common;
    const auto paths = find_encrypted_files(common);
    const auto& first = paths.front();
    const auto opened = decrypt_file(first, wallet::read_key_file(first), given_passphrase(common));
    const auto passphrase =
        options.generated_file.empty()
            ? choose_passphrase(read_passphrase(options.new_passphrase_file), first)
            : generate_passphrase_file(options.generated_file);
    std::vector<wallet::Replacement> replacements;
    base::Json::Array changed;
    const auto add = [&](const fs::path& path, const DecryptedFile& file) {
        const auto type = path.filename() == kDataKeysFile ? wallet::kJwkSetType : wallet::kJwkType;
        replacements.push_back(
            {path.filename(), file.text,
             wallet::encrypt_keys(file.plaintext.bytes, passphrase->bytes, type)});
        changed.emplace_back(path.string());
    };
    add(first, *opened);
    for (const auto& path : paths) {
        if (path == first) continue;
        if (const auto file =
                try_passphrases(path, wallet::read_key_file(path), {opened->passphrase}))
            add(path, *file);
        else
            print_error("warning: " + path.string() + " has another passphrase, and keeps it.");
    }
    wallet::replace_files(first.parent_path(), replacements);
    if (common.json) return print_json(base::Json::object({{"changed", changed}}));
    for (const auto& path : changed) print("Changed the passphrase of " + *path.string() + '.');
    print("Make a new backup. Older copies still open with the old passphrase.");
}

}  // namespace

void add_wallet_passwd(CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet passwd",
         .summary = "Change the passphrase of the wallet.",
         .details = "private.jwe and previous.jwe get the new passphrase in the same step. After a "
                    "crash, either all files have the old passphrase or all have the new one. A "
                    "running node needs the new one at its next start.",
         .example = "jotchain wallet passwd"});
    auto& options = command.make_options<WalletPasswdOptions>();
    const auto file =
        command.add_text("--new-passphrase-file FILE", options.new_passphrase_file,
                         "file whose first line is the new passphrase (default: a prompt)");
    add_generate_option(command, options.generated_file).excludes(file);
    add_common_options(command, options.common, {.wallet = true});
    command.set_action([&options] { change_passphrase(options); });
}

}  // namespace programs
