// SPDX-License-Identifier: Apache-2.0
#include "wallet/data_key_file.hpp"

#include <openssl/evp.h>

#include "base/base64url.hpp"
#include "jose/openssl_call.hpp"
#include "os/random.hpp"
#include "wallet/secret_json.hpp"

namespace wallet {

namespace {

constexpr std::size_t kDataKeySize = 32;

std::string derive_public_x25519(std::string_view private_key) {
    const jose::OpenSslPtr<EVP_PKEY, EVP_PKEY_free> key{jose::check_openssl(
        EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, nullptr, jose::bytes(private_key),
                                     private_key.size()),
        "EVP_PKEY_new_raw_private_key")};
    std::string public_key(kDataKeySize, '\0');
    std::size_t size = public_key.size();
    jose::check_openssl(EVP_PKEY_get_raw_public_key(key.get(), jose::bytes(public_key), &size),
                        "EVP_PKEY_get_raw_public_key");
    return public_key;
}

/// Decodes a member of the first key of this type.  Returns an empty string if that fails.
std::string decode_key_member(const base::Json::Array& keys, const char* type, const char* name) {
    for (const auto& key : keys) {
        const auto* const kty = key.find("kty");
        const auto* const value = key.find(name);
        if (kty != nullptr && *kty == base::Json{type} && value != nullptr &&
            value->string() != nullptr)
            return base::base64url_decode(*value->string()).value_or("");
    }
    return {};
}

}  // namespace

std::string generate_data_keys() {
    const jose::Secret store{os::random_bytes(kDataKeySize)};
    const jose::Secret agreement{os::random_bytes(kDataKeySize)};
    std::string set;
    set.reserve(512);  // a reallocation would leave a copy in freed memory
    set += R"({"keys":[{"k":")";
    set += jose::Secret{base::base64url(store.bytes)}.bytes;
    set += R"(","kty":"oct"},{"crv":"X25519","d":")";
    set += jose::Secret{base::base64url(agreement.bytes)}.bytes;
    set += R"(","kty":"OKP","x":")";
    set += base::base64url(derive_public_x25519(agreement.bytes));
    set += R"("}]})";
    return set;
}

base::Result<std::shared_ptr<const jose::DataKeys>> parse_data_keys(std::string_view jwk_set) {
    auto json = base::parse_json(jwk_set);
    if (!json) return base::Fault::bad_jwe;
    const WipeStrings wipe_strings{*json};
    const auto* const member = json->find("keys");
    const auto* const list = member == nullptr ? nullptr : member->array();
    if (list == nullptr || list->size() != 2) return base::Fault::bad_jwe;
    // std::make_shared would have to move the secrets.
    std::shared_ptr<const jose::DataKeys> keys{
        new jose::DataKeys{jose::Secret{decode_key_member(*list, "oct", "k")},
                           jose::Secret{decode_key_member(*list, "OKP", "d")}}};
    if (keys->store.bytes.size() != kDataKeySize || keys->agreement.bytes.size() != kDataKeySize ||
        derive_public_x25519(keys->agreement.bytes) != decode_key_member(*list, "OKP", "x"))
        return base::Fault::bad_jwe;
    return keys;
}

}  // namespace wallet
