// SPDX-License-Identifier: Apache-2.0
#include "certificates/status_list.hpp"

#include <algorithm>
#include <vector>

#include "archive/bytes.hpp"
#include "archive/deflate.hpp"
#include "base/base64url.hpp"
#include "base/loose_json.hpp"

namespace certificates {

using base::Json;

namespace {

std::string write_jwt_input(const jose::Signer& signer, const char* typ, const Json& payload) {
    const auto header =
        Json::object({{"alg", "RS256"}, {"kid", base::text(signer.key().id())}, {"typ", typ}});
    return base::base64url(base::write_json(header)) + '.' +
           base::base64url(base::write_json(payload));
}

}  // namespace

Json describe_statuses(const std::map<std::int64_t, TokenStatus>& statuses) {
    constexpr std::size_t kStepBytes = 1'024;
    constexpr std::uint8_t kAllInvalid = 0b01'01'01'01;
    const auto last = statuses.empty() ? 0 : static_cast<std::size_t>(statuses.rbegin()->first);
    std::vector<std::uint8_t> bytes((last / 4 / kStepBytes + 1) * kStepBytes, kAllInvalid);
    for (const auto& [index, status] : statuses) {
        auto& byte = bytes.at(static_cast<std::size_t>(index / 4));
        const auto shift = static_cast<unsigned>(index % 4) * 2;  // The first has the lowest bits.
        byte = static_cast<std::uint8_t>((byte & ~(3U << shift)) | static_cast<unsigned>(status)
                                                                       << shift);
    }
    const auto packed = archive::compress_as_zlib(std::string(bytes.begin(), bytes.end()));
    return Json::object({{"bits", 2}, {"lst", base::base64url(packed)}});
}

std::map<std::int64_t, TokenStatus> read_statuses(std::string_view token) try {
    constexpr std::size_t kZlibHeaderBytes = 2;
    const auto claims = read_jwt_part(token, 1);
    const auto list =
        base::loose::text_or_empty(base::loose::member_or_null(claims, "status_list"), "lst");
    const auto packed = base::base64url_decode(list).value_or("");
    if (packed.size() <= kZlibHeaderBytes) return {};
    auto rest = std::string_view{packed}.substr(kZlibHeaderBytes);
    std::map<std::int64_t, TokenStatus> statuses;
    std::int64_t index = 0;
    for (const char byte : archive::Inflater{}.unpack(rest, kStatusIndexEnd / 4))
        for (int shift = 0; shift < 8; shift += 2, ++index)
            if (const auto status =
                    to_token_status((static_cast<unsigned char>(byte) >> shift) & 3);
                status != TokenStatus::invalid)
                statuses[index] = status;
    return statuses;
} catch (const archive::Error&) {
    return {};
}

TokenStatus to_token_status(std::int64_t number) {
    for (const auto status : {TokenStatus::valid, TokenStatus::suspended})
        if (number == static_cast<std::int64_t>(status)) return status;
    return TokenStatus::invalid;
}

std::string sign_status_list(jose::Signer& signer, const std::string& issuer,
                             const std::string& uri, const Json& list, const std::string& previous,
                             base::Time now) {
    constexpr const char* kType = "statuslist+jwt";
    constexpr int kCacheSeconds = 300;
    constexpr std::int64_t kClockSkewSeconds = 300;  // Verifiers refuse a time in their future.
    constexpr std::int64_t kRenewSeconds = 86'400;
    constexpr std::int64_t kValidSeconds = 30 * kRenewSeconds;
    const auto iat = std::clamp<std::int64_t>(
        base::loose::number_or(read_jwt_part(previous, 1), "iat", 0), 0, now.seconds);
    auto payload = Json::object({{"exp", iat + kValidSeconds},
                                 {"iat", iat},
                                 {"iss", issuer},
                                 {"status_list", list},
                                 {"sub", uri},
                                 {"ttl", kCacheSeconds}});
    const auto input = write_jwt_input(signer, kType, payload);
    if (now.seconds < iat + kRenewSeconds && previous.starts_with(input + '.')) {
        const auto signature = base::base64url_decode(previous.substr(input.size() + 1));
        if (signature && jose::Verifier{}.verify(input, *signature, signer.key())) return previous;
    }
    payload.set("iat", now.seconds - kClockSkewSeconds);
    payload.set("exp", now.seconds - kClockSkewSeconds + kValidSeconds);
    return sign_jwt(signer, kType, payload);
}

std::string sign_jwt(jose::Signer& signer, const char* typ, const Json& payload) {
    return jose::sign_input(signer, write_jwt_input(signer, typ, payload));
}

Json read_jwt_part(std::string_view token, int index) {
    if (index > 0) token.remove_prefix(token.find('.') + 1);
    const auto text = base::base64url_decode(token.substr(0, token.find('.')));
    return base::parse_json(text.value_or("")).value_or(Json{});
}

}  // namespace certificates
