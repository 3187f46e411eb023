// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "wallet/file.hpp"
#include "wallet/hsm_signer.hpp"
#include "wallet/key_file.hpp"
#include "wallet/private_key.hpp"

namespace programs {

using namespace client;

namespace {

struct WalletExportOptions {
    enum class Format { pem, jwk };
    cli::CommonOptions common;
    std::string file;
    std::string new_passphrase_file;
    Format format = Format::pem;
    bool unencrypted = false;
};

/// `passphrase` is null for an unencrypted file.
std::string encode_exported_key(WalletExportOptions::Format format, const std::string& jwk,
                                const Passphrase& passphrase) {
    if (format == WalletExportOptions::Format::jwk)
        return passphrase ? wallet::encrypt_keys(jwk, passphrase->bytes, wallet::kJwkType)
                          : std::string{jwk};
    auto der = wallet::private_der_from_jwk(jwk);
    if (!der) throw RefusedError{base::Refusal{der.fault()}};
    return wallet::pem_from_private_der(jose::Secret{std::move(*der)}.bytes, passphrase.get());
}

void export_wallet(const WalletExportOptions& options) {
    const auto& common = options.common;
    const auto path = find_wallet_file(common);
    const auto text = wallet::read_key_file(path);
    if (wallet::is_hsm_wallet(text))
        throw RefusedError{
            "The key of " + path +
            " is in an HSM and cannot be exported. Make a backup with the tools of the HSM."};
    if (options.file == "-" || std::filesystem::exists(options.file))
        throw UsageError{"A private key is written only to a new file. Choose a name other than " +
                         options.file + '.'};
    const auto opened = decrypt_file(path, text, given_passphrase(common));
    const auto passphrase =
        options.unencrypted
            ? nullptr
            : choose_passphrase(read_passphrase(options.new_passphrase_file), options.file);
    const jose::Secret exported{
        encode_exported_key(options.format, opened->plaintext.bytes, passphrase)};
    wallet::write_new_file(options.file, exported.bytes);
    if (common.json)
        return print_json(
            base::Json::object({{"encrypted", !options.unencrypted}, {"file", options.file}}));
    print("Wrote the private key to " + options.file + '.');
    if (options.unencrypted)
        print("The file is not encrypted. Anyone who can read it can sign for the wallet.");
}

}  // namespace

void add_wallet_export(cli::CommandLine& line) {
    auto& command = line.add({.name = "wallet export",
                              .summary = "Write the private key to a file for other programs.",
                              .details = "The file is encrypted with a passphrase of its own.",
                              .example = "jotchain wallet export key.pem"});
    auto& options = command.make_options<WalletExportOptions>();
    using Format = WalletExportOptions::Format;
    command.add_text("file", options.file, "new file for the private key").required();
    command.add_choice("--format FORMAT", options.format,
                       {{"pem", Format::pem}, {"jwk", Format::jwk}},
                       "pem for PKCS#8, or jwk for a JWK, which is encrypted as a JWE");
    const auto file = command.add_text(
        "--new-passphrase-file FILE", options.new_passphrase_file,
        "file whose first line is the passphrase for the exported key (default: a prompt)");
    command.add_flag("--unencrypted", options.unencrypted, "do not encrypt the key").excludes(file);
    add_common_options(command, options.common, {.wallet = true});
    command.set_action([&options] { export_wallet(options); });
}

}  // namespace programs
