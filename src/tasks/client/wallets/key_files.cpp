// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/key_files.hpp"

#include <filesystem>

#include "client/errors.hpp"
#include "client/wallets/wallet_files.hpp"
#include "log/notes.hpp"
#include "store/data_dir.hpp"
#include "store/file_names.hpp"
#include "wallet/data_key_file.hpp"
#include "wallet/file.hpp"
#include "wallet/hsm_signer.hpp"
#include "wallet/key_file.hpp"
#include "wallet/replace_files.hpp"

namespace client {

namespace fs = std::filesystem;

namespace {

std::unique_ptr<jose::Signer> open_hsm_wallet(const std::string& path, const std::string& text,
                                              KeyUser user) {
    auto opened = wallet::HsmSigner::open(path, text);
    if (!opened) throw RefusedError{base::Refusal{opened.fault(), path}};
    auto signer = std::move(*opened);
    try {
        if (user == KeyUser::command || signer->needs_terminal()) signer->connect();
    } catch (const wallet::PinError& error) {
        throw RefusedError{error.what()};
    }
    if (user == KeyUser::node) signer->disconnect();  // --detach forks
    return signer;
}

wallet::Pkcs11Uri parse_hsm_uri(const std::string& text) {
    try {
        return wallet::Pkcs11Uri{text};
    } catch (const wallet::Error& error) {
        throw UsageError{error.what()};
    }
}

struct OpenedDataKeys {
    std::shared_ptr<const jose::DataKeys> keys;
    Passphrase passphrase;
};

OpenedDataKeys create_data_keys(const WalletLocation& location, Passphrase passphrase) {
    const auto path = location.home + '/' + kDataKeysFile;
    const auto values = location.home + "/private.log";
    if (fs::exists(values) && !fs::is_empty(values))
        throw RefusedError{
            path + " is missing, so the private values in " + values +
            " cannot be read. Restore it from a backup. If there is none, move " + values +
            " to another directory; the node then fetches the values that other members have."};
    if (!passphrase) passphrase = choose_passphrase(given_passphrase(location), path);
    for (const char* mark : {store::kBackedUpFile, store::kLastBackupFile})
        fs::remove(location.home + '/' + mark);  // no backup has the new keys
    const jose::Secret keys{wallet::generate_data_keys()};
    wallet::write_new_file(
        path, wallet::encrypt_keys(keys.bytes, passphrase->bytes, wallet::kJwkSetType));
    return {*wallet::parse_data_keys(keys.bytes), passphrase};
}

/// Decrypts private.jwe after the passphrase of the wallet has failed.
std::unique_ptr<DecryptedFile> decrypt_with_old_passphrase(const std::string& path,
                                                           const std::string& text,
                                                           const Passphrase& old, bool may_ask) {
    if (auto file = try_passphrases(path, text, {old})) return file;
    const auto problem =
        path + " has a different passphrase from the wallet, probably that of an earlier wallet.";
    if (!may_ask) throw RefusedError{problem + " Pass it once with --previous-passphrase-file."};
    logging::write_note(problem);
    return decrypt_file(path, text, nullptr);
}

/// `current` is the passphrase of the wallet, or null for an HSM.  `old` may be null.
OpenedDataKeys open_data_keys(const WalletLocation& location, const Passphrase& current,
                              const Passphrase& old) {
    const auto path = location.home + '/' + kDataKeysFile;
    if (!fs::exists(path)) return create_data_keys(location, current);
    const auto text = wallet::read_key_file(path);
    auto file = try_passphrases(path, text, {current ? current : old});
    if (!file && !current) file = decrypt_file(path, text, given_passphrase(location));
    if (!file)
        file = decrypt_with_old_passphrase(
            path, text, old, location.passphrase_file.empty() && !given_passphrase(location));
    const auto keys = wallet::parse_data_keys(file->plaintext.bytes);
    if (!keys) throw RefusedError{base::Refusal{keys.fault(), path}};
    if (current && file->passphrase != current) {
        wallet::replace_files(
            location.home,
            {{kDataKeysFile, text,
              wallet::encrypt_keys(file->plaintext.bytes, current->bytes, wallet::kJwkSetType)}});
        logging::write_note(path + " now has the passphrase of the wallet.");
    }
    return {*keys, current ? current : file->passphrase};
}

}  // namespace

fs::path recovery_path(const fs::path& key_file) {
    const auto name = key_file.filename();
    const bool follows_wallet = name == kDataKeysFile || name == kPreviousKeyFile;
    return key_file.parent_path() /
           (follows_wallet ? std::string{"wallet"} : name.stem().string()).append(kRecoverySuffix);
}

std::string find_wallet_file(const WalletLocation& location) {
    auto path = wallet_path(location);
    if (!fs::exists(path))
        throw UsageError{"There is no wallet " + path + ". Create one with `jotchain wallet new`."};
    return path;
}

std::string prepare_wallet_file(const WalletLocation& location) {
    auto path = wallet_path(location);
    if (fs::exists(path))
        throw UsageError{"The wallet " + path +
                         " already exists. To create another one, choose a name with --wallet."};
    store::create_data_dir(location.home);
    return path;
}

UnlockedKey unlock_key(const WalletLocation& location, const std::string& path, KeyUser user,
                       const Passphrase& known) {
    const auto text = wallet::read_key_file(path);
    if (wallet::is_hsm_wallet(text)) return {open_hsm_wallet(path, text, user), nullptr};
    const auto file = decrypt_file(path, text, known ? known : given_passphrase(location));
    auto signer = wallet::signer_from_jwk(file->plaintext.bytes);
    if (!signer) throw RefusedError{base::Refusal{signer.fault(), path}};
    return {std::move(*signer), file->passphrase};
}

std::unique_ptr<jose::Signer> create_hsm_wallet(const WalletLocation& location,
                                                const std::string& uri, std::optional<int> bits) {
    const auto parsed = parse_hsm_uri(uri);
    try {
        return wallet::HsmSigner::create(prepare_wallet_file(location), parsed, bits);
    } catch (const wallet::PinError& error) {
        throw RefusedError{error.what()};
    }
}

NodeKeys open_node_keys(const WalletLocation& location, const std::string& previous_passphrase_file,
                        bool votes, const Passphrase& known) {
    auto current = unlock_key(location, find_wallet_file(location), KeyUser::node, known);
    UnlockedKey previous;
    if (const auto path = location.home + '/' + kPreviousKeyFile; votes && fs::exists(path)) {
        auto for_previous = location;
        if (!previous_passphrase_file.empty())
            for_previous.passphrase_file = previous_passphrase_file;
        previous = unlock_key(for_previous, path, KeyUser::node);
    }
    // The option may remain in a service file after its file was deleted.
    if (!previous.passphrase && fs::exists(previous_passphrase_file))
        previous.passphrase = read_passphrase(previous_passphrase_file);
    auto [keys, passphrase] = open_data_keys(location, current.passphrase, previous.passphrase);
    return {std::move(current.signer), std::move(previous.signer), std::move(keys),
            std::move(passphrase)};
}

}  // namespace client
