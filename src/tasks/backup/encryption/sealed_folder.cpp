// SPDX-License-Identifier: Apache-2.0
#include "backup/encryption/sealed_folder.hpp"

#include <functional>
#include <map>
#include <memory>
#include <utility>

#include "backup/encryption/sealed_file.hpp"
#include "backup/restore.hpp"
#include "backup/stream.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "client/wallets/key_files.hpp"
#include "wallet/error.hpp"
#include "wallet/recovery_code.hpp"

namespace backup {

using client::RefusedError;

namespace {

/// Writes a stream, and keeps the key files.  The passphrase or the sheet encrypts them already.
class KeyKeepingStream final : public Output {
  public:
    explicit KeyKeepingStream(Sink sink) : stream_{std::move(sink)} {}

    BackupFile write(const std::string& name, const Fill& fill) override {
        if (name != "wallet.jwe" && name != client::kDataKeysFile && name != kSheetFile)
            return stream_.write(name, fill);
        auto& text = key_files_[name];
        fill([&text](std::string_view bytes) { text += bytes; });
        return stream_.write_text(name, text);
    }
    void write_lists(const BackupManifest& manifest) override { stream_.write_lists(manifest); }
    std::map<std::string, std::string> take_key_files() { return std::move(key_files_); }

  private:
    StreamOutput stream_;
    std::map<std::string, std::string> key_files_;
};

client::Passphrase ask_for_passphrase_or_code(const std::string& folder) {
    client::Passphrase typed;
    try {
        typed = client::ask_passphrase(folder + ", or the code of its recovery sheet");
    } catch (const wallet::Error& error) {
        throw wallet::Error{std::string{error.what()} + " A recovery code needs --code-file."};
    }
    auto code = wallet::parse_recovery_code(typed->bytes);
    return code ? recover_passphrase(folder, jose::Secret{std::move(*code)}.bytes) : typed;
}

}  // namespace

WrittenFolder write_sealed_folder(const std::string& home, OutputFolder& folder,
                                  const Contents& contents, const FolderKey& key) {
    BackupResult result;
    std::map<std::string, std::string> key_files;
    const auto sealed = folder.write(kSealedFile, [&](const Sink& to) {
        Sealer sealer{key.key, to};
        KeyKeepingStream stream{std::bind_front(&Sealer::write, &sealer)};
        result = write_backup(home, stream, contents);
        key_files = stream.take_key_files();
        to(sealer.finish());
    });
    if (key_files[key.file.name] != key.file.text)
        throw RefusedError{home + '/' + key.file.name +
                           " has changed during the backup. Run the command again."};
    auto outer = result.manifest;
    outer.seals_network = outer.has_network();
    outer.files = {sealed};
    for (const auto& [name, text] : key_files) outer.files.push_back(folder.write_text(name, text));
    folder.write_lists(outer);
    return {std::move(result), std::move(outer)};
}

client::Passphrase recover_passphrase(const std::string& folder, std::string_view code) {
    const auto sheet = read_own_file(folder, kSheetFile);
    if (!sheet)
        throw RefusedError{"The wallet in " + folder +
                           " had no recovery sheet, so only its passphrase opens the backup."};
    auto passphrase = wallet::decrypt_passphrase(*sheet, code);
    if (!passphrase)
        throw RefusedError{"This code does not open " + folder +
                           ". Use the recovery sheet that was the newest of its node on the day "
                           "of the backup."};
    return std::make_shared<client::PassphraseText>(std::move(*passphrase));
}

BackupManifest restore_sealed_folder(const std::string& folder, const BackupManifest& outer,
                                     const std::string& home, client::Passphrase passphrase) {
    check_files(folder, outer, kNothingRestored);  // so that damage is no wrong passphrase
    const auto file = find_key_file(folder);
    if (!file) throw RefusedError{folder + " has no key file" + kNothingRestored};
    if (!passphrase) passphrase = ask_for_passphrase_or_code(folder);
    const auto opened =
        client::try_passphrases(folder + '/' + file->name, file->text, {passphrase});
    if (!opened)
        throw RefusedError{"This passphrase does not open " + folder +
                           ". Use the one that the node had on the day of the backup, or pass the "
                           "code of that day's recovery sheet with --code-file."};
    const auto path = folder + '/' + kSealedFile;
    const client::InputFile sealed{path};
    Unsealer unsealer{jose::Secret{derive_folder_code(opened->plaintext.bytes)}.bytes,
                      std::bind_front(&client::InputFile::read_piece, &sealed), path};
    RestoredHome restored{home};
    require_space(home, outer);
    auto manifest =
        unpack_stream(std::bind_front(&Unsealer::read, &unsealer), path, restored.output());
    restored.complete(manifest, manifest.contains("wallet.jwe"));
    update_folder_key(home, opened->passphrase);
    return manifest;
}

}  // namespace backup
