// SPDX-License-Identifier: Apache-2.0
// Keys for vectors with many wallets.  Finding primes takes long and needs random numbers, so each
// key combines a prime of one key in tests/keys with a prime of another.
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>

#include <array>
#include <stdexcept>
#include <utility>

#include "base/hash.hpp"
#include "jose/openssl_call.hpp"
#include "tests/keys/test_keys.hpp"
#include "vectors.hpp"

namespace vectors {

namespace {

using jose::check_openssl;
using Number = jose::OpenSslPtr<BIGNUM, BN_free>;
using NumberContext = jose::OpenSslPtr<BN_CTX, BN_CTX_free>;
using PrivateKey = jose::OpenSslPtr<EVP_PKEY, EVP_PKEY_free>;

/// The keys with 2,048 bits.
constexpr std::array kNames{"alice", "bob", "carol", "dave", "erin", "founder", "frank", "grace"};

Number number(BIGNUM* owned) { return Number{check_openssl(owned, "BIGNUM")}; }

/// The two primes of each key, one key after the other.
const std::vector<Number>& primes() {
    static const auto all = [] {
        std::vector<Number> found;
        for (const auto* name : kNames) {
            const auto der = test_keys::private_der(name);
            const auto* rest = jose::bytes(der);
            const PrivateKey key{check_openssl(
                d2i_AutoPrivateKey(nullptr, &rest, static_cast<long>(der.size())), "private key")};
            for (const auto* factor : {OSSL_PKEY_PARAM_RSA_FACTOR1, OSSL_PKEY_PARAM_RSA_FACTOR2}) {
                BIGNUM* prime = nullptr;
                check_openssl(EVP_PKEY_get_bn_param(key.get(), factor, &prime), "prime");
                found.push_back(number(prime));
            }
        }
        return found;
    }();
    return all;
}

std::string to_bytes(const BIGNUM& value, std::size_t size) {
    std::string text(size, '\0');
    check_openssl(BN_bn2binpad(&value, jose::bytes(text), static_cast<int>(size)) < 0 ? 0 : 1,
                  "BN_bn2binpad");
    return text;
}

constexpr std::size_t kModulusBytes = 256;

class CombinedKey final : public jose::Signer {
  public:
    CombinedKey(const BIGNUM& p, const BIGNUM& q)
        : modulus_{multiply(p, q)}, exponent_{private_exponent(p, q)}, key_{[this] {
              auto key = jose::PublicKey::from_modulus(to_bytes(*modulus_, kModulusBytes));
              if (!key) throw std::runtime_error{"the two primes do not give a valid key"};
              return std::move(*key);
          }()} {}

    [[nodiscard]] const jose::PublicKey& key() const override { return key_; }

    /// RSASSA-PKCS1-v1_5 (RFC 8017, section 8.2.1).
    std::string sign(std::string_view text) override {
        constexpr std::string_view kSha256{
            "\x30\x31\x30\x0d\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01\x05\x00\x04\x20", 19};
        const auto hash = base::sha256(text);
        std::string padded{'\0', '\1'};
        padded.append(kModulusBytes - 3 - kSha256.size() - hash.size(), '\xff');
        padded += '\0';
        padded += kSha256;
        padded += base::view(hash);
        const auto message =
            number(BN_bin2bn(jose::bytes(padded), static_cast<int>(padded.size()), nullptr));
        const auto signature = number(BN_new());
        check_openssl(BN_mod_exp(signature.get(), message.get(), exponent_.get(), modulus_.get(),
                                 context_.get()),
                      "BN_mod_exp");
        return to_bytes(*signature, kModulusBytes);
    }

  private:
    [[nodiscard]] Number multiply(const BIGNUM& a, const BIGNUM& b) const {
        auto product = number(BN_new());
        check_openssl(BN_mul(product.get(), &a, &b, context_.get()), "BN_mul");
        return product;
    }
    [[nodiscard]] Number private_exponent(const BIGNUM& p, const BIGNUM& q) const {
        const auto p_less = number(BN_dup(&p));
        const auto q_less = number(BN_dup(&q));
        check_openssl(BN_sub_word(p_less.get(), 1), "BN_sub_word");
        check_openssl(BN_sub_word(q_less.get(), 1), "BN_sub_word");
        const auto order = multiply(*p_less, *q_less);
        const auto public_exponent = number(BN_new());
        check_openssl(BN_set_word(public_exponent.get(), 65'537), "BN_set_word");
        return number(BN_mod_inverse(nullptr, public_exponent.get(), order.get(), context_.get()));
    }

    NumberContext context_{check_openssl(BN_CTX_new(), "BN_CTX_new")};
    Number modulus_;
    Number exponent_;
    jose::PublicKey key_;
};

}  // namespace

std::unique_ptr<jose::Signer> member_signer(std::size_t number) {
    for (std::size_t i = 0; i < primes().size(); ++i)
        for (std::size_t j = i / 2 * 2 + 2; j < primes().size(); ++j)
            if (number-- == 0) return std::make_unique<CombinedKey>(*primes()[i], *primes()[j]);
    throw std::runtime_error{"there are only 112 keys of members"};
}

}  // namespace vectors
