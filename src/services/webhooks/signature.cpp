// SPDX-License-Identifier: Apache-2.0
#include "webhooks/signature.hpp"

#include <fmt/core.h>
#include <openssl/evp.h>

#include "base/base64.hpp"
#include "jose/openssl_call.hpp"
#include "os/random.hpp"

namespace webhooks {

namespace {

constexpr std::string_view kSecretPrefix = "whsec_";

/// Returns no bytes if the text has another form.
std::string key_of_secret(std::string_view secret) {
    if (!secret.starts_with(kSecretPrefix)) return {};
    return base::base64_decode(secret.substr(kSecretPrefix.size())).value_or("");
}

}  // namespace

std::string new_secret() { return std::string{kSecretPrefix} + base::base64(os::random_bytes(32)); }

bool is_secret(std::string_view text) {
    const auto size = key_of_secret(text).size();
    return size >= 24 && size <= 64;
}

std::string sign(std::string_view secret, std::string_view id, base::Time time,
                 std::string_view body) {
    const auto key = key_of_secret(secret);
    const auto message = fmt::format("{}.{}.{}", id, time.seconds, body);
    base::Hash mac{};
    jose::check_openssl(EVP_Q_mac(nullptr, "HMAC", nullptr, "SHA256", nullptr, key.data(),
                                  key.size(), jose::bytes(message), message.size(), mac.data(),
                                  mac.size(), nullptr),
                        "EVP_Q_mac");
    return "v1," + base::base64(base::view(mac));
}

}  // namespace webhooks
