// SPDX-License-Identifier: Apache-2.0
#include "jose/jwe.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <utility>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "base/json.hpp"
#include "jose/gcm.hpp"
#include "jose/openssl_call.hpp"
#include "jose/secret.hpp"
#include "jose/value_jwe.hpp"

namespace jose {

namespace {

using base::Fault;
using CipherContext = OpenSslPtr<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free>;

constexpr std::string_view kAlg = "PBES2-HS512+A256KW";
constexpr std::string_view kEnc = "A256GCM";
constexpr std::size_t kKeySize = 32;
constexpr std::size_t kWrappedSize = kKeySize + 8;  // RFC 3394
constexpr std::size_t kIvSize = 12;
constexpr std::size_t kTagSize = 16;
constexpr std::size_t kSaltSize = 16;
constexpr std::size_t kSaltSizeMin = 8;  // RFC 7518 section 4.8.1.1
constexpr std::size_t kSaltSizeMax = 64;

/// PBKDF2 with HMAC-SHA-512; the salt is UTF8(alg) || 0x00 || p2s (RFC 7518 section 4.8.1.1).
void derive_key(std::string_view passphrase, std::string_view p2s, int iterations, Secret& key) {
    std::string salt{kAlg};
    salt += '\0';
    salt += p2s;
    check_openssl(PKCS5_PBKDF2_HMAC(passphrase.data(), static_cast<int>(passphrase.size()),
                                    bytes(salt), static_cast<int>(salt.size()), iterations,
                                    EVP_sha512(), static_cast<int>(key.bytes.size()),
                                    bytes(key.bytes)),
                  "PKCS5_PBKDF2_HMAC");
}

/// Fetching a cipher takes longer than encrypting a short text, so it is done once.
const EVP_CIPHER* gcm_cipher() {
    static const EVP_CIPHER* const kCipher =
        check_openssl(EVP_CIPHER_fetch(nullptr, "AES-256-GCM", nullptr), "EVP_CIPHER_fetch");
    return kCipher;
}

CipherContext cipher_context(const EVP_CIPHER* cipher, std::string_view key, std::string_view iv,
                             bool encrypt) {
    CipherContext context{check_openssl(EVP_CIPHER_CTX_new(), "EVP_CIPHER_CTX_new")};
    EVP_CIPHER_CTX_set_flags(context.get(), EVP_CIPHER_CTX_FLAG_WRAP_ALLOW);
    check_openssl(EVP_CipherInit_ex2(context.get(), cipher, bytes(key),
                                     iv.empty() ? nullptr : bytes(iv), encrypt ? 1 : 0, nullptr),
                  "EVP_CipherInit_ex2");
    return context;
}

/// Encrypts, decrypts or authenticates a text.  Returns false if OpenSSL refuses it.  `out` is null
/// for text that is only authenticated.
bool update(const CipherContext& context, unsigned char* out, std::string_view in) {
    int size = 0;
    return EVP_CipherUpdate(context.get(), out, &size, bytes(in), static_cast<int>(in.size())) == 1;
}

std::string wrap_key(const Secret& key_encryption_key, std::string_view content_key) {
    std::string wrapped(kWrappedSize, '\0');
    const CipherContext context =
        cipher_context(EVP_aes_256_wrap(), key_encryption_key.bytes, {}, true);
    check_openssl(update(context, bytes(wrapped), content_key) ? 1 : 0, "AES-256-WRAP");
    return wrapped;
}

bool unwrap_key(const Secret& key_encryption_key, std::string_view wrapped, Secret& content_key) {
    const CipherContext context =
        cipher_context(EVP_aes_256_wrap(), key_encryption_key.bytes, {}, false);
    // OpenSSL needs a buffer as long as the wrapped key, although the result is shorter.
    Secret buffer{std::string(kWrappedSize, '\0')};
    if (!update(context, bytes(buffer.bytes), wrapped)) return false;
    std::copy_n(buffer.bytes.begin(), kKeySize, content_key.bytes.begin());
    return true;
}

struct GcmResult {
    std::string ciphertext;
    std::string tag;
};

GcmResult encrypt_gcm(std::string_view key, std::string_view iv, std::string_view authenticated,
                      std::string_view plaintext) {
    GcmResult encrypted{std::string(plaintext.size(), '\0'), std::string(kTagSize, '\0')};
    const CipherContext context = cipher_context(gcm_cipher(), key, iv, true);
    int size = 0;
    const bool done = update(context, nullptr, authenticated) &&
                      update(context, bytes(encrypted.ciphertext), plaintext) &&
                      EVP_CipherFinal_ex(context.get(), bytes(encrypted.tag), &size) == 1 &&
                      EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_GET_TAG,
                                          static_cast<int>(kTagSize), encrypted.tag.data()) == 1;
    check_openssl(done ? 1 : 0, "AES-256-GCM");
    return encrypted;
}

base::Result<std::string> decrypt_gcm(const Secret& key, std::string_view iv,
                                      std::string_view authenticated, std::string_view ciphertext,
                                      std::string tag) {
    const CipherContext context = cipher_context(gcm_cipher(), key.bytes, iv, false);
    Secret plaintext{std::string(ciphertext.size(), '\0')};
    int size = 0;
    std::string unused(kTagSize, '\0');
    const bool authentic = update(context, nullptr, authenticated) &&
                           update(context, bytes(plaintext.bytes), ciphertext) &&
                           EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_SET_TAG,
                                               static_cast<int>(tag.size()), tag.data()) == 1 &&
                           EVP_CipherFinal_ex(context.get(), bytes(unused), &size) == 1;
    if (!authentic) return Fault::bad_jwe;
    return plaintext.bytes;
}

struct JweHeader {
    std::string salt;
    int iterations;
};

/// The header member `chk`.  Damage to one of these three inputs has the same effect as a wrong
/// passphrase, and only this checksum tells the two apart.  The inputs are public, so it does not
/// help to guess the passphrase.
std::string wrapping_checksum(std::int64_t iterations, std::string_view salt,
                              std::string_view wrapped_key) {
    constexpr std::size_t kChecksumSize = 6;
    const auto hash = base::sha256_of({std::to_string(iterations), salt, wrapped_key});
    return base::base64url(base::view(hash).substr(0, kChecksumSize));
}

base::Result<JweHeader> read_jwe_header(std::string_view text, std::string_view wrapped_key) {
    const auto json = base::parse_json(text);
    if (!json || !base::has_members(*json, {"alg", "cty", "enc", "p2c", "p2s"}, {"chk"}))
        return Fault::bad_jwe;
    const auto string_of = [&](std::string_view name) {
        const auto* const value = json->find(name);
        return value == nullptr ? nullptr : value->string();
    };
    const auto* const alg = string_of("alg");
    const auto* const cty = string_of("cty");
    const auto* const enc = string_of("enc");
    const auto* const p2s = string_of("p2s");
    const auto* const p2c = json->find("p2c");
    if (alg == nullptr || cty == nullptr || enc == nullptr || p2s == nullptr || p2c == nullptr)
        return Fault::bad_jwe;
    // Too few iterations would make the passphrase easier to guess.  Too many would keep this
    // process busy (CVE-2023-50967).
    const auto* const iterations = p2c->integer();
    if (*alg != kAlg || *enc != kEnc || iterations == nullptr ||
        *iterations < kPbes2IterationsMin || *iterations > kPbes2IterationsMax)
        return Fault::bad_jwe;
    auto salt = base::base64url_decode(*p2s);
    if (!salt || salt->size() < kSaltSizeMin || salt->size() > kSaltSizeMax) return Fault::bad_jwe;
    const auto* const checksum = json->find("chk");  // other programs do not write it
    if (checksum != nullptr &&
        *checksum != base::Json{wrapping_checksum(*iterations, *salt, wrapped_key)})
        return Fault::bad_jwe;
    return JweHeader{std::move(*salt), static_cast<int>(*iterations)};
}

/// The five parts of a compact JWE (RFC 7516 section 7.1).  All but the header are decoded.
struct Parts {
    std::string_view header;
    std::string wrapped_key;
    std::string iv;
    std::string ciphertext;
    std::string tag;
};

base::Result<Parts> split(std::string_view jwe, std::size_t wrapped_size = kWrappedSize,
                          std::size_t bytes_max = kJweBytesMax) {
    if (jwe.size() > bytes_max || std::ranges::count(jwe, '.') != 4) return Fault::bad_jwe;
    const auto header = jwe.substr(0, jwe.find('.'));
    std::array<std::string, 4> parts;
    jwe.remove_prefix(header.size() + 1);
    for (std::string& part : parts) {
        const auto end = std::min(jwe.find('.'), jwe.size());
        auto decoded = base::base64url_decode(jwe.substr(0, end));
        if (!decoded) return Fault::bad_jwe;
        part = std::move(*decoded);
        jwe.remove_prefix(std::min(end + 1, jwe.size()));
    }
    auto& [wrapped_key, iv, ciphertext, tag] = parts;
    // A shorter tag would be easier to forge.  GCM handles an IV of another length differently (RFC
    // 7518 section 5.3).
    if (wrapped_key.size() != wrapped_size || iv.size() != kIvSize || tag.size() != kTagSize)
        return Fault::bad_jwe;
    return Parts{header, std::move(wrapped_key), std::move(iv), std::move(ciphertext),
                 std::move(tag)};
}

}  // namespace

std::string encrypt_with_passphrase(std::string_view plaintext, std::string_view passphrase,
                                    int iterations, std::string_view content_type,
                                    const JweRandomness& random) {
    JOT_ASSERT(iterations >= kPbes2IterationsMin && iterations <= kPbes2IterationsMax);
    JOT_ASSERT(random.salt.size() == kSaltSize && random.content_key.size() == kKeySize &&
               random.iv.size() == kIvSize);
    JOT_ASSERT(plaintext.size() < kJweBytesMax / 2);
    Secret key{std::string(kKeySize, '\0')};
    derive_key(passphrase, random.salt, iterations, key);
    const std::string wrapped_key = wrap_key(key, random.content_key);
    const auto members =
        base::Json::object({{"alg", kAlg},
                            {"chk", wrapping_checksum(iterations, random.salt, wrapped_key)},
                            {"cty", content_type},
                            {"enc", kEnc},
                            {"p2c", iterations},
                            {"p2s", base::base64url(random.salt)}});
    const std::string header = base::base64url(base::write_json(members));
    const GcmResult encrypted = encrypt_gcm(random.content_key, random.iv, header, plaintext);
    std::string jwe = header;
    for (const std::string& part : {wrapped_key, random.iv, encrypted.ciphertext, encrypted.tag})
        jwe += '.' + base::base64url(part);
    return jwe;
}

base::Result<std::string> decrypt_with_passphrase(std::string_view jwe,
                                                  std::string_view passphrase) {
    const auto parts = split(jwe);
    if (!parts) return parts.fault();
    const auto header_text = base::base64url_decode(parts->header);
    if (!header_text) return Fault::bad_jwe;
    const auto header = read_jwe_header(*header_text, parts->wrapped_key);
    if (!header) return header.fault();

    Secret key{std::string(kKeySize, '\0')};
    Secret content_key{std::string(kKeySize, '\0')};
    derive_key(passphrase, header->salt, header->iterations, key);
    base::Result<std::string> plaintext = Fault::wrong_passphrase;
    if (unwrap_key(key, parts->wrapped_key, content_key))
        plaintext =
            decrypt_gcm(content_key, parts->iv, parts->header, parts->ciphertext, parts->tag);
    if (!plaintext) ERR_clear_error();
    return plaintext;
}

// The functions of gcm.hpp.

std::string seal_gcm(const Secret& key, std::string_view nonce, std::string_view plaintext) {
    JOT_ASSERT(key.bytes.size() == kKeySize && nonce.size() == kIvSize);
    auto [ciphertext, tag] = encrypt_gcm(key.bytes, nonce, "", plaintext);
    return std::move(ciphertext) + tag;
}

std::optional<std::string> open_gcm(const Secret& key, std::string_view nonce,
                                    std::string_view sealed) {
    JOT_ASSERT(key.bytes.size() == kKeySize && nonce.size() == kIvSize);
    if (sealed.size() < kTagSize) return std::nullopt;
    const auto size = sealed.size() - kTagSize;
    auto plaintext =
        decrypt_gcm(key, nonce, "", sealed.substr(0, size), std::string{sealed.substr(size)});
    if (plaintext) return std::move(*plaintext);
    ERR_clear_error();
    return std::nullopt;
}

// The functions of value_jwe.hpp.

namespace {

using AgreementKey = OpenSslPtr<EVP_PKEY, EVP_PKEY_free>;
constexpr std::string_view kAgreementAlg = "ECDH-ES+A256KW";

base::Json direct_header() { return base::Json::object({{"alg", "dir"}, {"enc", kEnc}}); }
base::Json agreement_header(const base::Json& ephemeral) {
    return base::Json::object({{"alg", kAgreementAlg}, {"enc", kEnc}, {"epk", ephemeral}});
}
base::Json x25519_jwk(std::string_view x) {
    return base::Json::object({{"crv", "X25519"}, {"kty", "OKP"}, {"x", base::base64url(x)}});
}

std::string write_value_jwe(const base::Json& members, std::string wrapped_key, const Secret& key,
                            std::string iv, std::string_view plaintext) {
    std::string jwe = base::base64url(base::write_json(members));
    const auto encrypted = encrypt_gcm(key.bytes, iv, jwe, plaintext);
    for (const auto& part : {wrapped_key, iv, encrypted.ciphertext, encrypted.tag})
        jwe += '.' + base::base64url(part);
    return jwe;
}

base::Json members_of(const Parts& parts) {
    return base::parse_json(base::base64url_decode(parts.header).value_or(""))
        .value_or(base::Json{});
}

Fault refuse_value_jwe() {
    ERR_clear_error();
    return Fault::bad_jwe;
}

base::Result<std::string> read_value_jwe(const Parts& parts, const Secret& key) {
    auto plaintext = decrypt_gcm(key, parts.iv, parts.header, parts.ciphertext, parts.tag);
    if (!plaintext) return refuse_value_jwe();
    return plaintext;
}

AgreementKey load_agreement_key(const Secret& key) {
    return AgreementKey{check_openssl(
        EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, nullptr, bytes(key.bytes), key.bytes.size()),
        "EVP_PKEY_new_raw_private_key")};
}

base::Json public_jwk_of(const AgreementKey& key) {
    std::string x(kKeySize, '\0');
    auto size = x.size();
    check_openssl(EVP_PKEY_get_raw_public_key(key.get(), bytes(x), &size),
                  "EVP_PKEY_get_raw_public_key");
    return x25519_jwk(x);
}

/// X25519, then the Concat KDF of RFC 7518 section 4.6.2 without `apu` and `apv`.  OpenSSL refuses
/// keys of a low order.
bool agree_on_key(const AgreementKey& own, const base::Json& other, Secret& key) {
    using namespace std::string_view_literals;
    if (!is_agreement_jwk(other)) return false;
    const auto x = *base::base64url_decode(*other.find("x")->string());
    const AgreementKey peer{
        check_openssl(EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, nullptr, bytes(x), x.size()),
                      "EVP_PKEY_new_raw_public_key")};
    const OpenSslPtr<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context{
        check_openssl(EVP_PKEY_CTX_new(own.get(), nullptr), "EVP_PKEY_CTX_new")};
    Secret shared{std::string(kKeySize, '\0')};
    auto size = kKeySize;
    if (EVP_PKEY_derive_init(context.get()) != 1 ||
        EVP_PKEY_derive_set_peer(context.get(), peer.get()) != 1 ||
        EVP_PKEY_derive(context.get(), bytes(shared.bytes), &size) != 1)
        return false;
    // Round 1, the secret, the algorithm with its length, two empty names, and 256 bits.
    auto hash = base::sha256_of(
        {"\0\0\0\1"sv, shared.bytes, "\0\0\0\16"sv, kAgreementAlg, "\0\0\0\0\0\0\0\0\0\0\1\0"sv});
    key.bytes = base::view(hash);
    OPENSSL_cleanse(hash.data(), hash.size());
    return true;
}

}  // namespace

std::string encrypt_directly(std::string_view plaintext, const Secret& key,
                             const RandomBytes& random_bytes) {
    JOT_ASSERT(key.bytes.size() == kKeySize);
    return write_value_jwe(direct_header(), "", key, random_bytes(kIvSize), plaintext);
}

base::Result<std::string> decrypt_directly(std::string_view jwe, const Secret& key,
                                           std::size_t bytes_max) {
    JOT_ASSERT(key.bytes.size() == kKeySize);
    const auto parts = split(jwe, 0, bytes_max);
    if (!parts || members_of(*parts) != direct_header()) return Fault::bad_jwe;
    return read_value_jwe(*parts, key);
}

base::Json agreement_jwk(const Secret& private_key) {
    return public_jwk_of(load_agreement_key(private_key));
}

bool is_agreement_jwk(const base::Json& jwk) {
    const auto* member = jwk.find("x");
    if (member == nullptr || member->string() == nullptr) return false;
    const auto x = base::base64url_decode(*member->string());
    return x && x->size() == kKeySize && jwk == x25519_jwk(*x);
}

base::Result<std::string> encrypt_for(std::string_view plaintext, const base::Json& recipient,
                                      const RandomBytes& random_bytes) {
    const auto ephemeral = load_agreement_key(Secret{random_bytes(kKeySize)});
    Secret key{""};
    if (!agree_on_key(ephemeral, recipient, key)) return refuse_value_jwe();
    const Secret content_key{random_bytes(kKeySize)};
    return write_value_jwe(agreement_header(public_jwk_of(ephemeral)),
                           wrap_key(key, content_key.bytes), content_key, random_bytes(kIvSize),
                           plaintext);
}

base::Result<std::string> decrypt_as_recipient(std::string_view jwe, const Secret& private_key) {
    const auto parts = split(jwe);
    if (!parts) return Fault::bad_jwe;
    const auto members = members_of(*parts);
    const auto* ephemeral = members.find("epk");
    Secret key{""};
    Secret content_key{std::string(kKeySize, '\0')};
    if (ephemeral == nullptr || members != agreement_header(*ephemeral) ||
        !agree_on_key(load_agreement_key(private_key), *ephemeral, key) ||
        !unwrap_key(key, parts->wrapped_key, content_key))
        return refuse_value_jwe();
    return read_value_jwe(*parts, content_key);
}

}  // namespace jose
