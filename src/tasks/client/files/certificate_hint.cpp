// SPDX-License-Identifier: Apache-2.0
#include "client/files/certificate_hint.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/base64url.hpp"
#include "base/json.hpp"
#include "text/saved_text.hpp"

namespace client {

namespace {

/// Returns the credential in a PNG or SVG file (Open Badges 3.0, section 5.3), or the whole file.
/// The credential can be followed by other bytes.
std::string_view find_credential(std::string_view bytes) {
    for (const char* mark : {"iTXtopenbadgecredential", "<openbadges:credential"})
        if (const auto at = bytes.find(mark); at != std::string_view::npos)
            return bytes.substr(std::min(bytes.find("eyJ", at), bytes.size()));
    return bytes;
}

std::optional<base::Json> read_unverified_claims(std::string_view token) {
    const auto begin = token.find('.') + 1;
    const auto payload =
        base::base64url_decode(token.substr(begin, token.find('.', begin) - begin));
    if (!payload) return std::nullopt;
    auto claims = base::parse_json(*payload);
    if (!claims) return std::nullopt;
    return std::move(*claims);
}

}  // namespace

std::string explain_certificate_file(const std::string& name, std::string_view bytes) {
    constexpr std::size_t kUrlBytesMax = 300;
    const auto claims = read_unverified_claims(text::unwrap_token(find_credential(bytes)));
    if (!claims || claims->find("credentialSubject") == nullptr) return {};
    const auto message = name + " is a certificate, not a proof. Only the check page of its issuer "
                                "knows whether it was withdrawn, so drop the file on that page.";
    const auto* issuer = claims->find("issuer");
    const auto* url = issuer == nullptr ? nullptr : issuer->find("url");
    if (url == nullptr || url->string() == nullptr || url->string()->size() > kUrlBytesMax)
        return message + " Ask the issuer for its address.";
    return message + " The file names the page " + base::write_json(*url) +
           ". A forger can name any page, so compare it with the address that the issuer "
           "publishes.";
}

}  // namespace client
