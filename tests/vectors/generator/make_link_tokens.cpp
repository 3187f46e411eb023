// SPDX-License-Identifier: Apache-2.0
// links.json: the tokens with which nodes prove their wallets (SPEC section 9).
#include "base/base64url.hpp"
#include "ledger/tokens/link_token.hpp"
#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

base::NetworkId network() { return {base::sha256("network")}; }

/// The SubjectPublicKeyInfo, in DER, of the P-256 key of RFC 6979, appendix A.2.5.
std::string tls_key() {
    return *base::base64url_decode(
        "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEYP7UuiVanTHJYet0xjVtaMBJuJI7"
        "Yfps5mliLmDyn7Z5A_4QCLi8maQa6elWKLxk8vGyDC1-n1F3o8KU1EYimQ");
}

/// Returns a valid payload in which these members are replaced or added.
std::string payload(std::initializer_list<std::pair<const char*, Json>> changes = {}) {
    auto members =
        json(ledger::link_payload(network(), base::sha256(tls_key()), {kStart}, {kStart + kDay}));
    for (const auto& [name, value] : changes) members.set(name, value);
    return base::write_json(members);
}

std::string sign_link(std::string_view text) { return sign(jose::Typ::link, text); }

/// Returns the shortest token with at least this length.  Its payload ends with spaces.
std::string padded_token(std::size_t bytes) {
    auto text = payload();
    const auto other_parts = sign_link(text).size() - base::base64url(text).size();
    while (other_parts + base::base64url(text).size() < bytes) text += ' ';
    return sign_link(text);
}

/// Checks the token as a node does whose only wallet is that of the founder, and adds the vector.
void add_link(VectorFiles& out, const std::string& name, Rule rule, const std::string& token,
              std::int64_t now = kStart, bool is_member = true) {
    const auto& wallet = key("founder");
    const auto link = ledger::parse_link_token(token, network(), base::sha256(tls_key()));
    const bool applies = link && link->is_valid_at({now}) && link->jws.kid == wallet.id();
    const bool is_forged = applies && !cache().verifier.verify(link->jws, wallet);
    out.expect(name, rule, is_forged ? "2.09" : rule_of(link));
    auto members = Json::object({{"jwk", jose::to_jwk(wallet)},
                                 {"network", network().hex()},
                                 {"now", now},
                                 {"tls_key", base::base64url(tls_key())},
                                 {"token", token}});
    if (rule == kValid) {
        if (applies != is_member) out.report_error(name + ": the code computes another `member`");
        members.set("member", is_member);
    }
    out.add("links.json", name, rule, std::move(members));
}

void add_valid_links(VectorFiles& out) {
    const auto token = sign_link(payload());
    add_link(out, "first second", kValid, token);
    add_link(out, "last second of the longest lifetime", kValid, token, kStart + kDay);
    add_link(out, "iat and exp are 0", kValid, sign_link(payload({{"iat", 0}, {"exp", 0}})), 0);
    add_link(out, "4096 bytes", kValid, padded_token(4'096));
    add_link(out, "not yet valid", kValid, token, kStart - 1, false);
    add_link(out, "expired", kValid, token, kStart + kDay + 1, false);
    add_link(out, "unknown key", kValid, sign(jose::Typ::link, payload(), "alice"), kStart, false);
    add_link(out, "the signature of an expired token is not checked", kValid,
             with_wrong_signature(token), kStart + kDay + 1, false);
}

void add_refused_links(VectorFiles& out) {
    const auto add = [&](const char* name, Rule rule, const std::string& text) {
        add_link(out, name, rule, sign_link(text));
    };
    const auto token = sign_link(payload());
    const auto other = base::sha256("other");
    const auto other_key = base::base64url(base::view(other));
    add_link(out, "more than 4096 bytes", "2.01", padded_token(4'097));
    add_link(out, "two parts", "2.02", token.substr(0, token.rfind('.')));
    add_link(out, "header without kid", "2.03",
             sign_with_header(R"({"alg":"RS256","typ":"link+jwt"})", payload()));
    add_link(out, "another type", "2.04", sign(jose::Typ::vote, payload()));
    add("payload is not JSON", "1.04", "{");
    add("link is missing", "2.05", R"({"aud":")" + network().hex() + R"(","exp":0,"iat":0})");
    add("unknown member", "2.05", payload({{"sub", "office"}}));
    add("iat is a string", "2.06", payload({{"iat", "0"}}));
    add("exp is a string", "2.06", payload({{"exp", "0"}}));
    add("negative iat", "2.06", payload({{"iat", -1}, {"exp", 0}}));
    add("negative exp", "2.06", payload({{"iat", 0}, {"exp", -1}}));
    add("another TLS key", "2.06", payload({{"link", other_key}}));
    add("link in hex", "2.06", payload({{"link", base::hex(base::sha256(tls_key()))}}));
    add("another network", "4.02", payload({{"aud", base::hex(other)}}));
    add("aud is a number", "4.02", payload({{"aud", 1}}));
    add("lifetime of 86401 seconds", "4.03", payload({{"exp", kStart + kDay + 1}}));
    add("exp before iat", "4.03", payload({{"exp", kStart - 1}}));
    add_link(out, "wrong signature", "2.09", with_wrong_signature(token));
    add("link is checked before aud", "2.06", payload({{"link", other_key}, {"aud", 1}}));
    add("aud is checked before the lifetime", "4.02", payload({{"aud", 1}, {"exp", 0}}));
    add_link(out, "the lifetime is checked before the signature", "4.03",
             with_wrong_signature(sign_link(payload({{"iat", 0}}))));
}

}  // namespace

void add_link_tokens(VectorFiles& out) {
    add_valid_links(out);
    add_refused_links(out);
}

}  // namespace vectors
