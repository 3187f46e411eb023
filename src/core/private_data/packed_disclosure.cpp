// SPDX-License-Identifier: Apache-2.0
#include "private_data/packed_disclosure.hpp"

#include <cstddef>
#include <utility>

#include "base/base64url.hpp"
#include "contract/disclosure.hpp"

namespace private_data {

namespace {

constexpr std::size_t kSaltLength = 22;
constexpr std::size_t kValueOffset = kSaltLength + 4;  // ["SALT",VALUE]

}  // namespace

std::optional<std::string> pack_disclosure(std::string_view text) {
    const auto decoded = base::base64url_decode(text);
    if (!decoded || decoded->size() <= kValueOffset) return std::nullopt;
    const std::string_view json = *decoded;
    auto packed = base::base64url_decode(json.substr(2, kSaltLength));
    if (!packed || !json.starts_with("[\"") || !json.substr(0, kValueOffset).ends_with("\",") ||
        !json.ends_with(']'))
        return std::nullopt;
    packed->append(json.substr(kValueOffset, json.size() - kValueOffset - 1));
    return std::move(*packed);
}

std::string unpack_disclosure(std::string_view packed) {
    std::string json;
    json.reserve(kValueOffset + packed.size());
    json.append("[\"").append(base::base64url(packed.substr(0, contract::kSaltBytes)));
    return base::base64url(
        json.append("\",").append(packed.substr(contract::kSaltBytes)).append("]"));
}

}  // namespace private_data
