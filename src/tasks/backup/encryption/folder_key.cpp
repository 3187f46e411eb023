// SPDX-License-Identifier: Apache-2.0
#include "backup/encryption/folder_key.hpp"

#include <filesystem>
#include <system_error>
#include <utility>

#include "backup/backup_manifest.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "client/home_owner.hpp"
#include "client/wallets/key_files.hpp"
#include "jose/secret.hpp"
#include "log/notes.hpp"
#include "wallet/hsm_signer.hpp"
#include "wallet/passphrase.hpp"

namespace backup {

using base::Json;

namespace {

std::string hash_key_file(const KeyFile& file) { return base::hex(base::sha256(file.text)); }

struct StoredKey {
    std::optional<KeyFile> file;
    std::optional<BackupKey> key = {};  // only if it belongs to that file
};

StoredKey read_stored_key(const std::string& home) {
    const client::ActingAsOwner owner{home};
    wallet::finish_replacement(owner.home());
    StoredKey stored{find_key_file(owner.home())};
    const auto json = read_own_json(owner.home(), kFolderKeyFile);
    if (stored.file && base::loose::text_or_empty(json, "key_file") == hash_key_file(*stored.file))
        stored.key = parse_backup_key(json);
    return stored;
}

BackupKey store_folder_key(const std::string& home, const KeyFile& file,
                           const client::DecryptedFile& opened) {
    auto key = derive_backup_key(jose::Secret{derive_folder_code(opened.plaintext.bytes)}.bytes);
    try {
        const client::ActingAsOwner owner{home};
        write_own_json(owner.home(), kFolderKeyFile,
                       Json::object({{"key_file", hash_key_file(file)},
                                     {"password", key.password},
                                     {"recipient", key.recipient}}));
    } catch (const std::system_error&) {
        return key;  // the next backup asks for the passphrase
    }
    return key;
}

}  // namespace

std::optional<KeyFile> find_key_file(const std::string& folder) {
    if (std::filesystem::exists(folder + '/' + kPrivateRegisterFile)) return std::nullopt;
    const char* name = "wallet.jwe";
    auto text = read_own_file(folder, name);
    if (text && wallet::is_hsm_wallet(*text))
        text = read_own_file(folder, name = client::kDataKeysFile);
    if (!text) return std::nullopt;
    return KeyFile{name, std::move(*text)};
}

std::string derive_folder_code(std::string_view plaintext) {
    return base::hex(
        base::sha256(jose::Secret{wallet::copy_secret("jotchain folder ", plaintext)}.bytes));
}

std::optional<FolderKey> request_folder_key(const client::WalletLocation& location) {
    auto [file, key] = read_stored_key(location.home);
    if (!file) return std::nullopt;
    if (!key) {
        const auto given = client::given_passphrase(location);
        if (!given)
            logging::write_note("The passphrase is needed once, to make the key for backups.");
        key = store_folder_key(
            location.home, *file,
            *client::decrypt_file(location.home + '/' + file->name, file->text, given));
    }
    return FolderKey{std::move(*key), std::move(*file)};
}

void update_folder_key(const std::string& home, const client::Passphrase& passphrase) {
    const auto [file, key] = read_stored_key(home);
    if (!file || key) return;
    if (const auto opened = client::try_passphrases(file->name, file->text, {passphrase}))
        store_folder_key(home, *file, *opened);
}

}  // namespace backup
