// SPDX-License-Identifier: Apache-2.0
#include <system_error>

#include "backup/encryption/folder_key.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/wallet/new_wallet.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"
#include "text/saved_text.hpp"
#include "wallet/core_dumps.hpp"
#include "wallet/file.hpp"
#include "wallet/key_file.hpp"
#include "wallet/private_key.hpp"

namespace programs {

using namespace client;

namespace {

struct WalletImportOptions {
    cli::CommonOptions common;
    std::string file;
    std::string key_passphrase_file;
    std::string generated_file;
    SheetOptions sheet;
};

std::string read_imported_file(const std::string& file) {
    wallet::disable_core_dumps();
    try {
        return wallet::read_file(file == "-" ? "/dev/stdin" : file, wallet::kKeyFileBytesMax);
    } catch (const std::system_error& error) {
        throw UsageError{file + " cannot be read: " + error.code().message() + '.'};
    }
}

/// Returns the key of the file as DER.
base::Result<std::string> read_imported_key(const WalletImportOptions& options) {
    const jose::Secret saved{read_imported_file(options.file)};
    auto passphrase = read_passphrase(options.key_passphrase_file);
    if (jose::Secret{text::unwrap_token(saved.bytes)}.bytes.starts_with("eyJ"))  // a JWE's header
        return wallet::private_der_from_foreign_jwk(
            decrypt_file(options.file, saved.bytes, passphrase)->plaintext.bytes);
    const jose::Secret pem{text::unwrap_pem(saved.bytes)};
    // The members that make the key contain no blanks, so a JWK may be wrapped like a token.
    if (!pem.bytes.contains("-----BEGIN "))
        return wallet::private_der_from_foreign_jwk(
            jose::Secret{text::unwrap_token(saved.bytes)}.bytes);
    if (!wallet::is_encrypted_pem(pem.bytes)) return wallet::private_der_from_pem(pem.bytes);
    if (!passphrase) passphrase = ask_passphrase(options.file);
    for (const auto& spelling : list_spellings(passphrase))
        if (auto der = wallet::private_der_from_pem(pem.bytes, spelling.get());
            der || der.fault() != base::Fault::wrong_passphrase)
            return der;
    return base::Fault::wrong_passphrase;
}

void import_wallet(const WalletImportOptions& options) {
    const auto& common = options.common;
    if (options.file.starts_with("pkcs11:")) {
        refuse_sheet_for_hsm(options.sheet);
        return print_hsm_wallet(common, *create_hsm_wallet(common, options.file, std::nullopt));
    }
    auto read = read_imported_key(options);
    if (!read && read.fault() == base::Fault::wrong_passphrase)
        throw RefusedError{
            "The passphrase does not open " + options.file +
            ". It is wrong, or the file is damaged; the PEM format does not show which."};
    if (!read)
        throw RefusedError{options.file +
                           " does not contain a usable private RSA key. The file must be in PEM "
                           "format, or be a JWK that allows RS256 signatures."};
    const jose::Secret der{std::move(*read)};
    const auto path = prepare_wallet_file(common);
    RecoverySheet sheet{options.sheet, path};
    const auto passphrase = options.generated_file.empty()
                                ? choose_passphrase(given_passphrase(common), path)
                                : generate_passphrase_file(options.generated_file);
    const auto signer = wallet::import_key_file(path, passphrase->bytes, der.bytes);
    if (!signer) throw RefusedError{base::Refusal{signer.fault(), options.file}};
    sheet.save_and_print(passphrase);
    backup::update_folder_key(common.home, passphrase);
    const auto& key = (*signer)->key();
    if (common.json) return print_json(key_document(key));
    print("Created the wallet " + path + " with the key of " + options.file + ".\nid " +
          base::text(key.id()));
}

}  // namespace

void add_wallet_import(cli::CommandLine& line) {
    auto& command = line.add({.name = "wallet import",
                              .summary = "Create a wallet from an existing RSA key.",
                              .example = "jotchain wallet import key.pem"});
    auto& options = command.make_options<WalletImportOptions>();
    command
        .add_text("file", options.file,
                  "file with the private key as PEM or JWK, which may be encrypted; or the pkcs11: "
                  "URI of a key in an HSM")
        .required();
    command.add_text(
        "--key-passphrase-file FILE", options.key_passphrase_file,
        "file whose first line is the passphrase of the imported key (default: a prompt)");
    add_generate_option(command, options.generated_file);
    add_sheet_options(command, options.sheet);
    add_common_options(command, options.common, {.wallet = true});
    command.set_action([&options] { import_wallet(options); });
}

}  // namespace programs
