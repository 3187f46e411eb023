// SPDX-License-Identifier: Apache-2.0
#include "wallet/private_key.hpp"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>

#include <algorithm>
#include <array>
#include <vector>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "base/json.hpp"
#include "jose/jwe.hpp"
#include "jose/openssl_call.hpp"
#include "jose/secret.hpp"
#include "wallet/error.hpp"
#include "wallet/secret_json.hpp"

namespace wallet {

namespace {

using base::Fault;
using jose::check_openssl;
using jose::OpenSslPtr;
using jose::Secret;
using Key = OpenSslPtr<EVP_PKEY, EVP_PKEY_free>;
using KeyContext = OpenSslPtr<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;
using Number = OpenSslPtr<BIGNUM, BN_clear_free>;

struct Member {
    std::string_view jwk;
    const char* openssl;
};
/// Sorted as RFC 8785 requires.  The member "kty" belongs between "e" and "n".
constexpr std::array<Member, 8> kMembers{{
    {"d", OSSL_PKEY_PARAM_RSA_D},
    {"dp", OSSL_PKEY_PARAM_RSA_EXPONENT1},
    {"dq", OSSL_PKEY_PARAM_RSA_EXPONENT2},
    {"e", OSSL_PKEY_PARAM_RSA_E},
    {"n", OSSL_PKEY_PARAM_RSA_N},
    {"p", OSSL_PKEY_PARAM_RSA_FACTOR1},
    {"q", OSSL_PKEY_PARAM_RSA_FACTOR2},
    {"qi", OSSL_PKEY_PARAM_RSA_COEFFICIENT1},
}};

std::string der_of(const Key& key) {
    unsigned char* der = nullptr;
    const int size = i2d_PrivateKey(key.get(), &der);
    check_openssl(size > 0 ? 1 : 0, "i2d_PrivateKey");
    std::string text{reinterpret_cast<const char*>(der), static_cast<std::size_t>(size)};
    OPENSSL_clear_free(der, static_cast<std::size_t>(size));
    return text;
}

Number number_of(const Key& key, const char* name) {
    BIGNUM* number = nullptr;
    if (EVP_PKEY_get_bn_param(key.get(), name, &number) != 1) ERR_clear_error();
    return Number{number};
}

/// Gives OpenSSL the passphrase of a PEM file.  By default, it would ask on the terminal.
int copy_passphrase(char* buffer, int size, int /*writing*/, void* secret) {
    const auto* const passphrase = static_cast<const Secret*>(secret);
    if (passphrase == nullptr || std::ssize(passphrase->bytes) > size) return -1;
    return static_cast<int>(passphrase->bytes.copy(buffer, passphrase->bytes.size()));
}

Key key_from_der(std::string_view der) {
    const unsigned char* at = jose::bytes(der);
    return Key{
        check_openssl(d2i_PrivateKey(EVP_PKEY_RSA, nullptr, &at, static_cast<long>(der.size())),
                      "d2i_PrivateKey")};
}

base::Result<Key> key_from_jwk(const base::Json& json) {
    const auto* const kty = json.find("kty");
    if (kty == nullptr) return Fault::payload_members;
    if (*kty != base::Json{"RSA"}) return Fault::payload_value;
    const OpenSslPtr<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> builder{
        check_openssl(OSSL_PARAM_BLD_new(), "OSSL_PARAM_BLD_new")};
    std::vector<Number> numbers;  // the builder stores only pointers to them
    for (const Member& member : kMembers) {
        const auto* const value = json.find(member.jwk);
        if (value == nullptr) return Fault::payload_members;
        if (value->string() == nullptr) return Fault::payload_value;
        auto decoded = base::base64url_decode(*value->string());
        if (!decoded) return decoded.fault();
        const Secret big_endian{std::move(*decoded)};
        // OpenSSL wipes its copies of a number only if that is marked as secure.
        numbers.emplace_back(
            check_openssl(BN_bin2bn(jose::bytes(std::string_view{big_endian.bytes}),
                                    static_cast<int>(big_endian.bytes.size()), BN_secure_new()),
                          "BN_bin2bn"));
        check_openssl(OSSL_PARAM_BLD_push_BN(builder.get(), member.openssl, numbers.back().get()),
                      "push");
    }
    const OpenSslPtr<OSSL_PARAM, OSSL_PARAM_free> params{
        check_openssl(OSSL_PARAM_BLD_to_param(builder.get()), "OSSL_PARAM_BLD_to_param")};
    const KeyContext maker{
        check_openssl(EVP_PKEY_CTX_new_from_name(nullptr, "RSA", nullptr), "RSA")};
    check_openssl(EVP_PKEY_fromdata_init(maker.get()), "EVP_PKEY_fromdata_init");
    EVP_PKEY* result = nullptr;
    if (EVP_PKEY_fromdata(maker.get(), &result, EVP_PKEY_KEYPAIR, params.get()) != 1) {
        ERR_clear_error();
        return Fault::payload_value;
    }
    return Key{result};
}

/// A key must be used with only one algorithm (RFC 8725, section 3.1).
bool allows_signing(const base::Json& jwk) {
    const auto* const alg = jwk.find("alg");
    const auto* const use = jwk.find("use");
    const auto* const operations = jwk.find("key_ops");
    if (alg != nullptr && *alg != base::Json{"RS256"}) return false;
    if (use != nullptr && *use != base::Json{"sig"}) return false;
    return operations == nullptr ||
           (operations->array() != nullptr &&
            std::ranges::count(*operations->array(), base::Json{"sign"}) > 0);
}

bool is_valid(const Key& key) {
    if (EVP_PKEY_is_a(key.get(), "RSA") != 1) return false;
    if (EVP_PKEY_get_bits(key.get()) > 8192) return false;  // testing its primes would take minutes
    if (number_of(key, OSSL_PKEY_PARAM_RSA_FACTOR3)) return false;
    for (const Member& member : kMembers)
        if (!number_of(key, member.openssl)) return false;
    const KeyContext context{
        check_openssl(EVP_PKEY_CTX_new_from_pkey(nullptr, key.get(), nullptr), "check context")};
    return EVP_PKEY_check(context.get()) == 1;
}

}  // namespace

std::string generate_private_der(int bits) {
    const Key key{EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", static_cast<std::size_t>(bits))};
    if (!key) throw Error{"OpenSSL cannot generate an RSA key."};
    return der_of(key);
}

base::Result<std::string> private_der_from_pem(std::string_view pem, const Secret* passphrase) {
    const OpenSslPtr<BIO, BIO_free> bio{check_openssl(
        BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), "BIO_new_mem_buf")};
    const Key key{PEM_read_bio_PrivateKey(bio.get(), nullptr, copy_passphrase,
                                          const_cast<Secret*>(passphrase))};
    const bool valid = key && is_valid(key);
    ERR_clear_error();
    if (!key && passphrase != nullptr) return Fault::wrong_passphrase;
    if (!valid) return Fault::payload_value;
    return der_of(key);
}

bool is_encrypted_pem(std::string_view pem) {
    return pem.contains("BEGIN ENCRYPTED PRIVATE KEY") || pem.contains("Proc-Type: 4,ENCRYPTED");
}

std::string pem_from_private_der(std::string_view der, const Secret* passphrase) {
    constexpr int kSaltBytes = 16;
    const OpenSslPtr<PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free> info{
        check_openssl(EVP_PKEY2PKCS8(key_from_der(der).get()), "EVP_PKEY2PKCS8")};
    const OpenSslPtr<BIO, BIO_free> bio{check_openssl(BIO_new(BIO_s_secmem()), "BIO_new")};
    if (passphrase == nullptr) {
        check_openssl(PEM_write_bio_PKCS8_PRIV_KEY_INFO(bio.get(), info.get()), "PEM_write_bio");
    } else {
        // The simpler functions of OpenSSL use only 2,048 iterations.
        const OpenSslPtr<X509_SIG, X509_SIG_free> encrypted{check_openssl(
            PKCS8_encrypt(NID_hmacWithSHA512, EVP_aes_256_cbc(), passphrase->bytes.data(),
                          static_cast<int>(passphrase->bytes.size()), nullptr, kSaltBytes,
                          jose::kPbes2IterationsMin, info.get()),
            "PKCS8_encrypt")};
        check_openssl(PEM_write_bio_PKCS8(bio.get(), encrypted.get()), "PEM_write_bio");
    }
    char* text = nullptr;
    const long size = BIO_get_mem_data(bio.get(), &text);
    return {text, static_cast<std::size_t>(size)};
}

std::string jwk_from_private_der(std::string_view der) {
    const Key key = key_from_der(der);
    std::string jwk;
    jwk.reserve(4 * der.size());  // a reallocation would leave a copy in freed memory
    for (const Member& member : kMembers) {
        const Number number = number_of(key, member.openssl);
        JOT_ASSERT(number != nullptr);
        Secret big_endian{std::string(static_cast<std::size_t>(BN_num_bytes(number.get())), '\0')};
        BN_bn2bin(number.get(), jose::bytes(big_endian.bytes));
        const Secret text{base::base64url(big_endian.bytes)};
        jwk += jwk.empty() ? "{\"" : ",\"";
        if (member.jwk == "n") jwk += R"(kty":"RSA",")";
        jwk += member.jwk;
        jwk += "\":\"";
        jwk += text.bytes;
        jwk += '"';
    }
    jwk += '}';
    return jwk;
}

base::Result<std::string> private_der_from_jwk(std::string_view jwk) {
    auto json = base::parse_json(jwk);
    if (!json) return json.fault();
    const WipeStrings wipe_strings{*json};
    if (json->members() == nullptr) return Fault::payload_value;
    if (json->members()->size() != kMembers.size() + 1) return Fault::payload_members;
    const auto key = key_from_jwk(*json);
    if (!key) return key.fault();
    return der_of(*key);
}

base::Result<std::string> private_der_from_foreign_jwk(std::string_view jwk) {
    auto json = base::parse_json(jwk);
    if (!json) return json.fault();
    const WipeStrings wipe_strings{*json};
    const auto key = key_from_jwk(*json);
    if (!key) return key.fault();
    const bool valid = allows_signing(*json) && is_valid(*key);
    ERR_clear_error();
    if (!valid) return Fault::payload_value;
    return der_of(*key);
}

}  // namespace wallet
