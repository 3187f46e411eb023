// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "client/wallets/wallet_location.hpp"
#include "jose/secret.hpp"

namespace client {

/// `bytes` is the passphrase without the invisible characters that an editor puts around it.
struct PassphraseText : jose::Secret {
    using Secret::Secret;
    /// The bytes that the user has passed.  Release 0.2.0 encrypted files with these.
    jose::Secret as_given{{}};
};

/// A passphrase, which is wiped when its last user is gone.
using Passphrase = std::shared_ptr<const PassphraseText>;

/// Returns the first line of the file, or null if `file` is empty.
Passphrase read_passphrase(const std::string& file);
/// Returns the passphrase from --passphrase-file or the environment, or null.
Passphrase given_passphrase(const WalletLocation& location);
/// Returns the passphrase and its other spellings with which a file may have been encrypted: as it
/// was given, with plain spaces and none at its ends, and after a byte order mark.
std::vector<Passphrase> list_spellings(const Passphrase& passphrase);
/// Asks on the terminal for the passphrase of the file `path`.
Passphrase ask_passphrase(const std::string& path);

/// Returns the passphrase for a new file `path`: `given`, or one from a prompt if that is null.
/// Throws UsageError if `given` is too short.
Passphrase choose_passphrase(Passphrase given, const std::string& path);
/// Writes a random passphrase to a new file, and returns it.
Passphrase generate_passphrase_file(const std::string& file);

/// A file that was encrypted with a passphrase.
struct DecryptedFile {
    std::string text;  // as it is on the disk
    jose::Secret plaintext;
    Passphrase passphrase;  // in the spelling that has opened the file
};

/// Decrypts `text`, the content of the file `path`.  Tries all spellings of the `known`
/// passphrases that are not null.  Returns null if all are wrong.  Throws RefusedError if the file
/// is damaged.
std::unique_ptr<DecryptedFile> try_passphrases(const std::string& path, const std::string& text,
                                               const std::vector<Passphrase>& known);
/// Decrypts it with `given`.  If that is null, it asks up to three times.  Throws RefusedError.
std::unique_ptr<DecryptedFile> decrypt_file(const std::string& path, const std::string& text,
                                            const Passphrase& given);

}  // namespace client
