// SPDX-License-Identifier: Apache-2.0
#include "oidc/signature.hpp"

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>

#include <algorithm>
#include <array>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "jose/openssl_call.hpp"

namespace oidc {

namespace {

using base::loose::text_or_empty;
using jose::check_openssl;
using jose::OpenSslPtr;
using BigNumber = OpenSslPtr<BIGNUM, BN_free>;
using VerifyingKey = OpenSslPtr<EVP_PKEY, EVP_PKEY_free>;

/// Some generators do not set the highest bit of a key of 2048 bits.
constexpr int kRsaBitsMin = 2047;

struct Algorithm {
    std::string_view name;
    const char* digest;
    int padding = 0;  // only for RSA
    const char* curve = nullptr;
    std::size_t number_bytes = 0;  // of a coordinate on the curve
};
constexpr std::array kAlgorithms{Algorithm{"RS256", "SHA256", RSA_PKCS1_PADDING},
                                 Algorithm{"RS384", "SHA384", RSA_PKCS1_PADDING},
                                 Algorithm{"RS512", "SHA512", RSA_PKCS1_PADDING},
                                 Algorithm{"PS256", "SHA256", RSA_PKCS1_PSS_PADDING},
                                 Algorithm{"PS384", "SHA384", RSA_PKCS1_PSS_PADDING},
                                 Algorithm{"PS512", "SHA512", RSA_PKCS1_PSS_PADDING},
                                 Algorithm{"ES256", "SHA256", 0, "P-256", 32},
                                 Algorithm{"ES384", "SHA384", 0, "P-384", 48},
                                 Algorithm{"ES512", "SHA512", 0, "P-521", 66}};

const Algorithm* find_algorithm(std::string_view name) {
    const auto* found = std::ranges::find(kAlgorithms, name, &Algorithm::name);
    return found == kAlgorithms.end() ? nullptr : found;
}

/// Providers also write padding and the standard alphabet.  Returns no bytes for other mistakes.
std::string read_key_bytes(const base::Json& jwk, std::string_view name) {
    auto text = text_or_empty(jwk, name);
    std::erase(text, '=');
    std::ranges::replace(text, '+', '-');
    std::ranges::replace(text, '/', '_');
    return base::base64url_decode(text).value_or("");
}

BigNumber to_number(std::string_view bytes) {
    return BigNumber{check_openssl(
        BN_bin2bn(jose::bytes(bytes), static_cast<int>(bytes.size()), nullptr), "BN_bin2bn")};
}

/// Returns null if OpenSSL refuses the key.
VerifyingKey build_key(const char* type, OSSL_PARAM_BLD* builder) {
    const OpenSslPtr<OSSL_PARAM, OSSL_PARAM_free> params{
        check_openssl(OSSL_PARAM_BLD_to_param(builder), "OSSL_PARAM_BLD_to_param")};
    const OpenSslPtr<EVP_PKEY_CTX, EVP_PKEY_CTX_free> maker{
        check_openssl(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr), type)};
    EVP_PKEY* key = nullptr;
    if (EVP_PKEY_fromdata_init(maker.get()) != 1 ||
        EVP_PKEY_fromdata(maker.get(), &key, EVP_PKEY_PUBLIC_KEY, params.get()) != 1)
        return nullptr;
    return VerifyingKey{key};
}

VerifyingKey import_jwk(const base::Json& jwk, const Algorithm& algorithm) {
    const OpenSslPtr<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> owner{
        check_openssl(OSSL_PARAM_BLD_new(), "OSSL_PARAM_BLD_new")};
    auto* builder = owner.get();
    if (algorithm.curve == nullptr) {
        const auto n = to_number(read_key_bytes(jwk, "n"));
        const auto e = to_number(read_key_bytes(jwk, "e"));
        // With the exponent 1, anyone can sign.
        if (BN_num_bits(n.get()) < kRsaBitsMin || BN_num_bits(e.get()) < 2) return nullptr;
        check_openssl(OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_N, n.get()), "push n");
        check_openssl(OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_E, e.get()), "push e");
        return build_key("RSA", builder);
    }
    if (text_or_empty(jwk, "crv") != algorithm.curve) return nullptr;
    std::string point = "\x04";  // not compressed
    for (const char* name : {"x", "y"}) {
        const auto bytes = read_key_bytes(jwk, name);
        point.append(algorithm.number_bytes - std::min(bytes.size(), algorithm.number_bytes), '\0');
        point += bytes;
    }
    check_openssl(
        OSSL_PARAM_BLD_push_utf8_string(builder, OSSL_PKEY_PARAM_GROUP_NAME, algorithm.curve, 0),
        "push curve");
    check_openssl(OSSL_PARAM_BLD_push_octet_string(builder, OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                                   point.size()),
                  "push point");
    return build_key("EC", builder);
}

bool is_candidate(const base::Json& jwk, const Signature& signature) {
    const auto allows = [&](std::string_view name, const std::string& wanted) {
        const auto value = text_or_empty(jwk, name);
        return value.empty() || wanted.empty() || value == wanted;
    };
    return allows("kid", signature.key_id) && allows("alg", signature.algorithm) &&
           allows("use", "sig");
}

/// JOSE writes the two numbers of ECDSA side by side, and OpenSSL reads them as DER.
std::string convert_to_der(std::string_view numbers, std::size_t number_bytes) {
    if (numbers.size() != 2 * number_bytes) return {};
    const OpenSslPtr<ECDSA_SIG, ECDSA_SIG_free> pair{
        check_openssl(ECDSA_SIG_new(), "ECDSA_SIG_new")};
    auto r = to_number(numbers.substr(0, number_bytes));
    auto s = to_number(numbers.substr(number_bytes));
    check_openssl(ECDSA_SIG_set0(pair.get(), r.release(), s.release()), "ECDSA_SIG_set0");
    std::string der(static_cast<std::size_t>(std::max(i2d_ECDSA_SIG(pair.get(), nullptr), 0)), 0);
    auto* out = jose::bytes(der);
    i2d_ECDSA_SIG(pair.get(), &out);
    return der;
}

bool is_signed_by(const Signature& signature, const Algorithm& algorithm, EVP_PKEY* key) {
    const auto bytes = algorithm.curve == nullptr
                           ? signature.bytes
                           : convert_to_der(signature.bytes, algorithm.number_bytes);
    const OpenSslPtr<EVP_MD_CTX, EVP_MD_CTX_free> context{
        check_openssl(EVP_MD_CTX_new(), "EVP_MD_CTX_new")};
    EVP_PKEY_CTX* options = nullptr;
    return EVP_DigestVerifyInit_ex(context.get(), &options, algorithm.digest, nullptr, nullptr, key,
                                   nullptr) == 1 &&
           (algorithm.padding == 0 ||
            EVP_PKEY_CTX_set_rsa_padding(options, algorithm.padding) == 1) &&
           EVP_DigestVerify(context.get(), jose::bytes(bytes), bytes.size(),
                            jose::bytes(signature.input), signature.input.size()) == 1;
}

}  // namespace

bool is_accepted_algorithm(std::string_view name) { return find_algorithm(name) != nullptr; }

Verdict verify_signature(const Signature& signature, const base::Json& key_set) {
    const auto* algorithm = find_algorithm(signature.algorithm);
    if (algorithm == nullptr) return Verdict::invalid;
    auto verdict = Verdict::no_key;
    for (const auto& jwk :
         base::loose::items_or_none(base::loose::member_or_null(key_set, "keys"))) {
        if (verdict == Verdict::valid || !is_candidate(jwk, signature)) continue;
        if (const auto key = import_jwk(jwk, *algorithm))
            verdict =
                is_signed_by(signature, *algorithm, key.get()) ? Verdict::valid : Verdict::invalid;
    }
    ERR_clear_error();  // otherwise a later call on this thread could report these errors
    return verdict;
}

}  // namespace oidc
