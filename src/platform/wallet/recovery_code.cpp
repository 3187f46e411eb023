// SPDX-License-Identifier: Apache-2.0
#include "wallet/recovery_code.hpp"

#include <openssl/crypto.h>

#include <cctype>

#include "base/hash.hpp"
#include "jose/secret.hpp"
#include "jose/value_jwe.hpp"
#include "os/random.hpp"
#include "text/saved_text.hpp"
#include "wallet/core_dumps.hpp"

namespace wallet {

namespace {

constexpr std::string_view kCodeSymbols = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";  // Crockford's base32
constexpr std::size_t kCodeGroupSize = 4;
constexpr std::size_t kCodeRandomSymbols = 7 * kCodeGroupSize;

char code_symbol_of(char byte) {
    static_assert(256 % kCodeSymbols.size() == 0);
    return kCodeSymbols[static_cast<unsigned char>(byte) % kCodeSymbols.size()];
}

/// Adds the hyphens and the checksum to the random symbols.
std::string complete_code(std::string_view symbols) {
    std::string code;
    code.reserve(2 * kCodeRandomSymbols);  // a reallocation would leave a copy
    for (std::size_t at = 0; at < symbols.size(); at += kCodeGroupSize)
        code.append(symbols.substr(at, kCodeGroupSize)).push_back('-');
    const auto checksum = base::sha256(symbols);
    for (const char byte : base::view(checksum).substr(0, kCodeGroupSize))
        code += code_symbol_of(byte);
    return code;
}

std::string derive_recovery_key(std::string_view code) {
    auto hash = base::sha256(code);
    std::string key{base::view(hash)};
    OPENSSL_cleanse(hash.data(), hash.size());
    return key;
}

}  // namespace

std::string generate_recovery_code() {
    disable_core_dumps();
    jose::Secret symbols{os::random_bytes(kCodeRandomSymbols)};
    for (char& byte : symbols.bytes) byte = code_symbol_of(byte);
    return complete_code(symbols.bytes);
}

std::optional<std::string> parse_recovery_code(std::string_view typed) {
    const jose::Secret unwrapped{text::unwrap_token(typed)};
    jose::Secret symbols{{}};
    symbols.bytes.reserve(unwrapped.bytes.size());
    for (const char key : unwrapped.bytes) {
        const auto upper = static_cast<char>(std::toupper(static_cast<unsigned char>(key)));
        if (upper == '-') continue;
        symbols.bytes += upper == 'O' ? '0' : upper == 'I' || upper == 'L' ? '1' : upper;
    }
    const std::string_view all{symbols.bytes};
    if (all.size() != kCodeRandomSymbols + kCodeGroupSize) return std::nullopt;
    jose::Secret code{complete_code(all.substr(0, kCodeRandomSymbols))};
    if (!code.bytes.ends_with(all.substr(kCodeRandomSymbols))) return std::nullopt;
    return std::move(code.bytes);
}

std::string encrypt_passphrase(std::string_view passphrase, std::string_view code) {
    return jose::encrypt_directly(passphrase, jose::Secret{derive_recovery_key(code)},
                                  os::random_bytes);
}

base::Result<std::string> decrypt_passphrase(std::string_view text, std::string_view code) {
    disable_core_dumps();
    return jose::decrypt_directly(text::unwrap_token(text),
                                  jose::Secret{derive_recovery_key(code)});
}

}  // namespace wallet
