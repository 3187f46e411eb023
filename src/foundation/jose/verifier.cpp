// SPDX-License-Identifier: Apache-2.0
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>

#include <list>
#include <map>

#include "base/hash.hpp"
#include "jose/jws.hpp"
#include "jose/openssl_call.hpp"

namespace jose {

namespace {

using Number = OpenSslPtr<BIGNUM, BN_free>;
using Digest = OpenSslPtr<EVP_MD, EVP_MD_free>;
using Key = OpenSslPtr<EVP_PKEY, EVP_PKEY_free>;
using Context = OpenSslPtr<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;
using Builder = OpenSslPtr<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free>;
using Params = OpenSslPtr<OSSL_PARAM, OSSL_PARAM_free>;

/// An OpenSSL context takes about 3 kB.
constexpr std::size_t kCachedKeysMax = 1024;

Key import_key(const PublicKey& key) {
    const std::string& modulus = key.modulus();
    const Number n{check_openssl(
        BN_bin2bn(bytes(std::string_view{modulus}), static_cast<int>(modulus.size()), nullptr),
        "BN_bin2bn")};
    const Builder builder{check_openssl(OSSL_PARAM_BLD_new(), "OSSL_PARAM_BLD_new")};
    check_openssl(OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, n.get()), "push n");
    check_openssl(OSSL_PARAM_BLD_push_ulong(builder.get(), OSSL_PKEY_PARAM_RSA_E, RSA_F4),
                  "push e");
    const Params params{
        check_openssl(OSSL_PARAM_BLD_to_param(builder.get()), "OSSL_PARAM_BLD_to_param")};
    const Context maker{check_openssl(EVP_PKEY_CTX_new_from_name(nullptr, "RSA", nullptr), "RSA")};
    check_openssl(EVP_PKEY_fromdata_init(maker.get()), "EVP_PKEY_fromdata_init");
    EVP_PKEY* result = nullptr;
    check_openssl(EVP_PKEY_fromdata(maker.get(), &result, EVP_PKEY_PUBLIC_KEY, params.get()),
                  "EVP_PKEY_fromdata");
    return Key{result};
}

}  // namespace

// Verifying without this cache takes twice as long: importing the key, making the context and
// computing the Montgomery constants of the modulus take as long as the exponentiation.
struct Verifier::Cache {
    struct Entry {
        base::KeyId id;
        Context context;
    };
    Digest sha256{check_openssl(EVP_MD_fetch(nullptr, "SHA256", nullptr), "EVP_MD_fetch")};
    std::list<Entry> recent;  // most recently used first
    std::map<base::KeyId, std::list<Entry>::iterator> by_id;

    EVP_PKEY_CTX* context_of(const PublicKey& key) {
        const auto known = by_id.find(key.id());
        if (known != by_id.end()) {
            recent.splice(recent.begin(), recent, known->second);
            return known->second->context.get();
        }
        Context result = make_context(key);
        if (recent.size() >= kCachedKeysMax) {
            by_id.erase(recent.back().id);
            recent.pop_back();
        }
        recent.push_front({key.id(), std::move(result)});
        by_id.emplace(key.id(), recent.begin());
        return recent.front().context.get();
    }

    [[nodiscard]] Context make_context(const PublicKey& key) const {
        Context context{check_openssl(
            EVP_PKEY_CTX_new_from_pkey(nullptr, import_key(key).get(), nullptr), "verify context")};
        check_openssl(EVP_PKEY_verify_init(context.get()), "EVP_PKEY_verify_init");
        check_openssl(EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_PADDING),
                      "set padding");
        check_openssl(EVP_PKEY_CTX_set_signature_md(context.get(), sha256.get()), "set digest");
        return context;
    }
};

Verifier::Verifier() : cache_{std::make_unique<Cache>()} {}
Verifier::~Verifier() = default;
Verifier::Verifier(Verifier&&) noexcept = default;
Verifier& Verifier::operator=(Verifier&&) noexcept = default;

base::Result<void> Verifier::verify(const Jws& jws, const PublicKey& key) {
    if (jws.kid != key.id()) return base::Fault::bad_signature;
    return verify(jws.signing_input(), jws.signature, key);
}

base::Result<void> Verifier::verify(std::string_view signing_input, std::string_view signature,
                                    const PublicKey& key) {
    // The signatures s and s + n have the same power modulo n.  Only s is accepted, so that a token
    // has only one valid signature.
    if (signature.size() != key.modulus().size() || signature >= key.modulus())
        return base::Fault::bad_signature;
    ++count_;
    const base::Hash hash = base::sha256(signing_input);
    if (EVP_PKEY_verify(cache_->context_of(key), bytes(signature), signature.size(), hash.data(),
                        hash.size()) == 1)
        return {};
    ERR_clear_error();  // otherwise a later call on this thread could report this error
    return base::Fault::bad_signature;
}

}  // namespace jose
