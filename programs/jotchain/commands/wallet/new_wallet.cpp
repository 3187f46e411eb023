// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/wallet/new_wallet.hpp"

#include <chrono>

#include "backup/encryption/folder_key.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "wallet/key_file.hpp"

namespace programs {

using namespace client;

cli::Option add_generate_option(cli::Command& command, std::string& file) {
    return command.add_text("--generate-passphrase FILE", file,
                            "use a random passphrase, and write it to this new file");
}

UnlockedKey create_file_wallet(const cli::CommonOptions& common, const SheetOptions& sheet_options,
                               const std::string& generated_file, int bits) {
    const auto path = prepare_wallet_file(common);
    RecoverySheet sheet{sheet_options, path};
    const auto passphrase = generated_file.empty()
                                ? choose_passphrase(given_passphrase(common), path)
                                : generate_passphrase_file(generated_file);
    auto signer = wallet::create_key_file(path, passphrase->bytes, bits);
    sheet.save_and_print(passphrase);
    backup::update_folder_key(common.home, passphrase);
    return {std::move(signer), passphrase};
}

void print_hsm_wallet(const cli::CommonOptions& common, jose::Signer& signer) {
    using Clock = std::chrono::steady_clock;
    constexpr int kSignaturesMax = 100;
    const auto start = Clock::now();
    std::int64_t signatures = 0;
    do signer.sign("test");
    while (++signatures < kSignaturesMax && Clock::now() - start < std::chrono::seconds{1});
    const std::int64_t rate = std::chrono::seconds{signatures} / (Clock::now() - start);
    auto document = key_document(signer.key());
    document.set("signatures_per_second", rate);
    if (common.json) return print_json(document);
    print("Created the wallet " + wallet_path(common) +
          ". The private key is in the HSM, and this file only refers to it.\nThe HSM makes " +
          (rate < 2 ? "fewer than 2" : std::to_string(rate)) + " signatures per second.\nid " +
          base::text(signer.key().id()));
}

}  // namespace programs
