// SPDX-License-Identifier: Apache-2.0
// logins.json: login tokens and access tokens (SPEC section 11).
#include "ledger/tokens/login_token.hpp"
#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

constexpr const char* kLoginOrigin = "https://registry.example";

/// Adds the vectors of one type of token, as changes of a valid payload.
class LoginVectors {
  public:
    LoginVectors(VectorFiles& out, jose::Typ typ, Json valid)
        : out_{out}, typ_{typ}, valid_{std::move(valid)} {}

    void add_changed(const std::string& name, Rule rule, const char* member, const Json& value) {
        auto changed = valid_;
        changed.set(member, value);
        if (typ_ == jose::Typ::access && member == std::string_view{"aud"})
            changed.set("iss", value);
        add(name, rule, sign(typ_, base::write_json(changed)));
    }

    void add_common(jose::Typ other_typ) {
        const auto text = base::write_json(valid_);
        const auto token = sign(typ_, text);
        add("valid", kValid, token);
        add("first second", kValid, token, kStart - 300);
        add("last second", kValid, token, kStart + 599);
        add("not yet valid", "4.04", token, kStart - 301);
        add("expired", "4.05", token, kStart + 600);
        add("more than 4096 bytes", "2.01", sign(typ_, text + std::string(3'000, ' ')));
        add("the other type", "2.04", sign(other_typ, text));
        add("no members", "2.05", sign(typ_, "{}"));
        add("wrong signature", "2.09", with_wrong_signature(token));
        add("the time is checked before the signature", "4.05", with_wrong_signature(token),
            kStart + 600);
        add_changed("unknown member", "2.05", "role", "admin");
        add_changed("negative iat", "2.06", "iat", -1);
        add_changed("exp is a string", "2.06", "exp", "0");
        add_changed("aud is a list", "2.06", "aud", Json::Array(1, kLoginOrigin));
        add_changed("scopes in another order", kValid, "scope", "sessions browser");
        for (const std::string scope : {"", "admin", "private private", "private "})
            add_changed("scope '" + scope + "'", "2.06", "scope", scope);
        for (const std::string origin :
             {"http://registry.example", "https://registry.example:8001",
              "https://registry.example/", "https://registry.example.evil.example"})
            add_changed("origin " + origin, "4.02", "aud", origin);
        add_changed("lifetime of 601 seconds", "4.03", "exp", kStart + 601);
        add_changed("exp before iat", "4.03", "exp", kStart - 1);
    }

  private:
    void add(const std::string& what, Rule rule, const std::string& token,
             std::int64_t now = kStart) {
        const auto name = std::string{jose::name(typ_)} + ": " + what;
        const ledger::LoginContext context{{kLoginOrigin}, {now}};
        const auto login = ledger::parse_login_token(token, context);
        const auto access = ledger::parse_access_token(token, context);
        auto found = typ_ == jose::Typ::login ? rule_of(login) : rule_of(access);
        if (found.empty())
            found =
                rule_of(jose::Verifier{}.verify(login ? login->jws : access->jws, key("founder")));
        out_.expect(name, rule, found);
        auto members = Json::object({{"jwk", jose::to_jwk(key("founder"))},
                                     {"now", now},
                                     {"origins", Json::Array(1, kLoginOrigin)},
                                     {"token", token},
                                     {"typ", jose::name(typ_)}});
        if (found.empty()) {
            const auto& scopes = (login ? login->grant : access->claims.grant).scopes;
            members.set("scopes", Json::Array(scopes.begin(), scopes.end()));
        }
        out_.add("logins.json", name, rule, std::move(members));
    }

    VectorFiles& out_;
    jose::Typ typ_;
    Json valid_;
};

}  // namespace

void add_login_tokens(VectorFiles& out) {
    const ledger::Grant grant{kLoginOrigin, {"private", "sessions"}, {kStart}, {kStart + 600}};
    LoginVectors logins{out, jose::Typ::login, ledger::login_payload(grant, std::string(64, 'n'))};
    logins.add_common(jose::Typ::access);
    logins.add_changed("scope of a page", "2.06", "scope", "page");
    logins.add_changed("short nonce", "2.06", "nonce", std::string(60, 'n'));
    logins.add_changed("nonce is not base64url", "2.06", "nonce", std::string(64, '+'));

    const auto client = key("alice").id();
    LoginVectors access{
        out, jose::Typ::access,
        ledger::access_payload({grant, std::string(32, 'a'), {client.hash}, client})};
    access.add_common(jose::Typ::login);
    access.add_changed("scope of a page", kValid, "scope", "page");
    access.add_changed("another issuer", "2.06", "iss", "https://evil.example");
    access.add_changed("jti in upper case", "2.06", "jti", std::string(32, 'A'));
    access.add_changed("sub is a name", "2.06", "sub", "alice");
    access.add_changed("client_id is a number", "2.06", "client_id", 1);
}

}  // namespace vectors
