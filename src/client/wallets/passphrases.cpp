// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/passphrases.hpp"

#include <filesystem>

#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "log/notes.hpp"
#include "wallet/file.hpp"
#include "wallet/key_file.hpp"
#include "wallet/passphrase.hpp"

namespace client {

namespace {

std::string describe_wrong_passphrase(const std::string& path) {
    const RefusedError wrong{base::Refusal{base::Fault::wrong_passphrase, path}};
    return std::string{wrong.what()} +
           (std::filesystem::exists(recovery_path(path))
                ? ". If it is lost, take the recovery sheet and run `jotchain wallet recover`."
                : ". If it is lost, this file cannot be opened, because it has no recovery sheet. "
                  "The admins can give a wallet a new key: see `jotchain wallet set-key --help`.");
}

}  // namespace

Passphrase read_passphrase(const std::string& file) {
    if (file.empty()) return nullptr;
    return std::make_shared<jose::Secret>(wallet::passphrase_from_file(file));
}

Passphrase given_passphrase(const CommonOptions& common) {
    if (auto passphrase = read_passphrase(common.passphrase_file)) return passphrase;
    auto variable = wallet::passphrase_from_environment();
    return variable ? std::make_shared<jose::Secret>(std::move(*variable)) : nullptr;
}

Passphrase ask_passphrase(const std::string& path) {
    return std::make_shared<jose::Secret>(
        wallet::passphrase_from_terminal("Passphrase for " + path + ": "));
}

Passphrase choose_passphrase(Passphrase given, const std::string& path) {
    if (!given) return std::make_shared<jose::Secret>(wallet::new_passphrase_from_terminal(path));
    if (!wallet::is_long_enough(given->bytes))
        throw UsageError{"The new passphrase for " + path +
                         " is too short. Choose one with at least 12 characters."};
    return given;
}

Passphrase generate_passphrase_file(const std::string& file) {
    auto passphrase = std::make_shared<jose::Secret>(wallet::generate_passphrase());
    wallet::write_new_file(file, passphrase->bytes);
    return passphrase;
}

std::unique_ptr<DecryptedFile> try_passphrases(const std::string& path, const std::string& text,
                                               const std::vector<Passphrase>& known) {
    for (const auto& passphrase : known) {
        if (!passphrase) continue;
        auto plaintext = wallet::decrypt_keys(text, passphrase->bytes);
        if (plaintext)
            return std::unique_ptr<DecryptedFile>{
                new DecryptedFile{text, jose::Secret{std::move(*plaintext)}, passphrase}};
        if (plaintext.fault() != base::Fault::wrong_passphrase)
            throw RefusedError{
                base::Refusal{plaintext.fault(), path + ". Restore it from a backup"}};
    }
    return nullptr;
}

std::unique_ptr<DecryptedFile> decrypt_file(const std::string& path, const std::string& text,
                                            const Passphrase& given) {
    constexpr int kAttempts = 3;
    for (int attempt = 1;; ++attempt) {
        if (auto file = try_passphrases(path, text, {given ? given : ask_passphrase(path)}))
            return file;
        if (given || attempt == kAttempts) throw RefusedError{describe_wrong_passphrase(path)};
        logging::write_note("This passphrase does not open " + path + ". Try again.");
    }
}

}  // namespace client
