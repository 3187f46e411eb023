// SPDX-License-Identifier: Apache-2.0
// jose/jws: a token has only one valid text.  An input with newlines contains the header, the
// payload and the signature, not yet encoded.  Any other input is a complete token.
#include <algorithm>
#include <array>
#include <string>

#include "base/base64url.hpp"
#include "base/json.hpp"
#include "fuzz.hpp"
#include "jose/jws.hpp"

namespace {

constexpr std::array kTyps{"block+jwt", "transaction+jwt", "wallet+jwt", "function+jwt",
                           "vote+jwt",  "proof+jwt",       "link+jwt",   "login+jwt",
                           "at+jwt",    "reader+jwt"};

/// Parses the header as JSON and compares it with all texts that are valid for its values.
bool naive_header(std::string_view header) {
    const auto json = base::parse_json(header);
    if (!json || !base::has_members(*json, {"alg", "kid", "typ"})) return false;
    const auto* alg = json->find("alg")->string();
    const auto* kid = json->find("kid")->string();
    const auto* typ = json->find("typ")->string();
    if (alg == nullptr || kid == nullptr || typ == nullptr || *alg != "RS256") return false;
    const auto key = base::base64url_decode(*kid);
    if (!key || key->size() != 32 || std::ranges::find(kTyps, *typ) == kTyps.end()) return false;
    std::array members{"\"alg\":\"RS256\"" + std::string{}, "\"kid\":\"" + *kid + '"',
                       "\"typ\":\"" + *typ + '"'};
    do {
        if ('{' + members[0] + ',' + members[1] + ',' + members[2] + '}' == header) return true;
    } while (std::ranges::next_permutation(members).found);
    return false;
}

/// Checks that other texts with the same decoded bytes are refused, although lenient decoders
/// accept them.
void check_other_encodings(const std::string& token) {
    constexpr std::string_view kAlphabet =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    for (const char* blank : {" ", "\n", "\r\n", "\t", "=", "==", "."}) {
        CHECK(!jose::parse_jws(token + blank));
        CHECK(!jose::parse_jws(blank + token));
    }
    for (std::size_t at = 0; at < token.size(); ++at) {
        if (at + 1 < token.size() && token[at + 1] != '.') continue;
        const auto from = token.rfind('.', at) + 1;  // npos + 1 is 0
        const auto spare = (at - from + 1) % 4 == 2 ? 15U : (at - from + 1) % 4 == 3 ? 3U : 0U;
        const auto value = kAlphabet.find(token[at]);
        for (unsigned bits = 1; bits <= spare; ++bits) {
            auto other = token;
            other[at] = kAlphabet[value | bits];
            CHECK(!jose::parse_jws(other));
        }
        auto padded = token;
        CHECK(!jose::parse_jws(padded.insert(at + 1, "=")));
    }
}

void check_token(const std::string& token) {
    const auto jws = jose::parse_jws(token);
    if (!jws) return;
    CHECK(jws->token == token);
    CHECK(jws->signing_input() ==
          base::base64url(jws->header) + '.' + base::base64url(jws->payload));
    CHECK(std::string{jws->signing_input()} + '.' + base::base64url(jws->signature) == token);
    CHECK(naive_header(jws->header));
    CHECK(jws->header.contains("\"kid\":\"" + base::text(jws->kid) + '"'));
    CHECK(jws->header.contains("\"typ\":\"" + std::string{jose::name(jws->typ)} + '"'));
    CHECK(jose::parse_jws(token, jws->typ).has_value());
    const auto written = jose::signing_input(jws->typ, jws->kid, jws->payload) + '.' +
                         base::base64url(jws->signature);
    CHECK(jose::parse_jws(written).has_value());
    check_other_encodings(token);
}

}  // namespace

FUZZ(input) {
    const auto first = input.find('\n');
    if (first == std::string_view::npos) return check_token(std::string{input});
    const auto header = input.substr(0, first);
    const auto rest = input.substr(first + 1);
    const auto second = std::min(rest.find('\n'), rest.size());
    const auto payload = rest.substr(0, second);
    const auto signature = rest.substr(std::min(second + 1, rest.size()));
    const auto token =
        base::base64url(header) + '.' + base::base64url(payload) + '.' + base::base64url(signature);
    const bool fits = token.size() <= jose::kTokenBytesMax && !payload.empty() &&
                      !signature.empty() && naive_header(header);
    CHECK(jose::parse_jws(token).has_value() == fits);
    check_token(token);
}
