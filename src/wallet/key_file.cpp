// SPDX-License-Identifier: Apache-2.0
#include "wallet/key_file.hpp"

#include <string>
#include <utility>

#include "jose/jwe.hpp"
#include "jose/secret.hpp"
#include "wallet/core_dumps.hpp"
#include "wallet/error.hpp"
#include "wallet/file.hpp"
#include "wallet/private_key.hpp"
#include "wallet/random.hpp"

namespace wallet {

namespace {

namespace fs = std::filesystem;
using jose::Secret;

constexpr std::string_view kContentType = "jwk+json";
constexpr std::size_t kFileBytesMax = 64 * 1024;

/// Checks what can be checked before the slow work.  If another process creates the file in the
/// meantime, `write_new_file` notices it.
void check_arguments(const fs::path& path, std::string_view passphrase) {
    if (passphrase.empty()) throw Error{"The passphrase is empty. It would not protect the key."};
    if (fs::exists(fs::symlink_status(path)))
        throw Error{path.string() + " already exists. Key files are never overwritten."};
}

void write_key_file(const fs::path& path, std::string_view passphrase, std::string_view der) {
    const Secret jwk{jwk_from_private_der(der)};
    jose::JweRandomness random{
        .salt = random_bytes(16), .content_key = random_bytes(32), .iv = random_bytes(12)};
    const std::string jwe = jose::encrypt_with_passphrase(
        jwk.bytes, passphrase, jose::kPbes2IterationsMin, kContentType, random);
    jose::wipe(random.content_key);
    write_new_file(path, jwe);
}

}  // namespace

std::unique_ptr<jose::Signer> create_key_file(const fs::path& path, std::string_view passphrase,
                                              int bits) {
    if (bits != 2048 && bits != 3072 && bits != 4096)
        throw Error{"The key of a wallet must have 2048, 3072 or 4096 bits."};
    disable_core_dumps();
    check_arguments(path, passphrase);
    const Secret der{generate_private_der(bits)};
    auto signer = jose::signer_from_der(der.bytes);
    if (!signer)
        throw Error{"The new key seems to be weak, which can happen by chance. Try again."};
    write_key_file(path, passphrase, der.bytes);
    return std::move(*signer);
}

base::Result<std::unique_ptr<jose::Signer>> import_key_file(const fs::path& path,
                                                            std::string_view passphrase,
                                                            std::string_view pem) {
    disable_core_dumps();
    check_arguments(path, passphrase);
    auto read = private_der_from_pem(pem);
    if (!read) return read.fault();
    const Secret der{std::move(*read)};
    auto signer = jose::signer_from_der(der.bytes);
    if (signer) write_key_file(path, passphrase, der.bytes);
    return signer;
}

base::Result<std::unique_ptr<jose::Signer>> open_key_file(const fs::path& path,
                                                          std::string_view passphrase) {
    disable_core_dumps();
    std::string jwe = read_file(path, kFileBytesMax);
    if (jwe.ends_with('\n')) jwe.pop_back();  // an editor may have added it
    auto decrypted = jose::decrypt_with_passphrase(jwe, passphrase);
    if (!decrypted) return decrypted.fault();
    const Secret jwk{std::move(*decrypted)};
    auto read = private_der_from_jwk(jwk.bytes);
    if (!read) return read.fault();
    const Secret der{std::move(*read)};
    return jose::signer_from_der(der.bytes);
}

}  // namespace wallet
