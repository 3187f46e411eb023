// SPDX-License-Identifier: Apache-2.0
#include "oidc/provider.hpp"

#include <optional>
#include <utility>

#include "base/loose_json.hpp"
#include "oidc/claims.hpp"
#include "oidc/endpoints.hpp"
#include "oidc/id_token.hpp"
#include "oidc/provider_text.hpp"

namespace oidc {

namespace {

using base::loose::text_or_empty;

/// The content of Account::refresh_token.
struct Grant {
    std::string token;
    std::string nonce;
    std::string id = {};  // empty during the login
    std::string name = {};
    /// The used claims of the last ID token.  A refresh need not bring a new one.
    base::Json claims = {};

    /// Takes the provider's new token, if there is one.
    void update(const base::Json& tokens) {
        constexpr std::size_t kTokenBytesMax = std::size_t{16} * 1024;
        if (auto next = text_or_empty(tokens, "refresh_token"); !next.empty())
            token = next.size() <= kTokenBytesMax && is_printable(next) ? std::move(next) : "";
    }

    [[nodiscard]] std::string write(const std::string& issuer) const {
        if (token.empty()) return {};
        return base::write_json(base::Json::object({{"claims", claims},
                                                    {"id", id},
                                                    {"iss", issuer},
                                                    {"name", name},
                                                    {"nonce", nonce},
                                                    {"token", token}}));
    }

    /// A token must never reach another provider than the one that has issued it.
    static std::optional<Grant> read(const std::string& text, const std::string& issuer) {
        const auto json = parse_provider_json(text);
        if (!json || text_or_empty(*json, "iss") != issuer) return std::nullopt;
        Grant grant{text_or_empty(*json, "token"), text_or_empty(*json, "nonce"),
                    text_or_empty(*json, "id"), text_or_empty(*json, "name"),
                    base::loose::member_or_null(*json, "claims")};
        if (grant.id.empty() || grant.claims.members() == nullptr) return std::nullopt;
        return grant;
    }
};

/// Turns one answer of the token endpoint into an account, and keeps the grant up to date.
class TokenReader {
  public:
    TokenReader(const Settings& settings, Endpoints& endpoints, const Metadata& metadata,
                const std::stop_token& stop, Grant grant)
        : settings_{settings},
          endpoints_{endpoints},
          metadata_{metadata},
          stop_{stop},
          grant_{std::move(grant)},
          is_refresh_{!grant_.id.empty()} {}

    Result<Account> read(const base::Json& tokens, const Expected& expected) {
        grant_.update(tokens);
        auto account = find_account(tokens, expected);
        if (account) {
            grant_.id = account->id;
            grant_.name = account->name;
            account->refresh_token = grant_.write(settings_.issuer);
            if (!account->roles.empty()) return account;
        }
        auto failure =
            account ? Failure{Failure::Kind::no_role,
                              "The account is in no group that has a role here. Ask the provider's "
                              "admin to add it to one.",
                              std::move(*account)}
                    : std::move(account.error());
        if (is_refresh_) failure.refresh_token = grant_.write(settings_.issuer);
        failure.claims = std::move(claims_);
        return std::unexpected{std::move(failure)};
    }

  private:
    Result<Account> find_account(const base::Json& tokens, const Expected& expected) {
        const auto id_token = text_or_empty(tokens, "id_token");
        const bool uses_old_claims = is_refresh_ && id_token.empty();
        if (uses_old_claims)
            claims_ = grant_.claims;
        else if (const auto taken = take_id_token(id_token, expected); !taken)
            return std::unexpected{taken.error()};
        const auto auth_time = read_time(claims_, "auth_time");
        if (!metadata_.userinfo_url.empty() &&
            (uses_old_claims || lacks_claims(claims_, settings_)))
            if (const auto added = add_userinfo(text_or_empty(tokens, "access_token")); !added)
                return std::unexpected{added.error()};
        // The account may have left its last group, or only an ID token may have the groups.
        if (uses_old_claims && has_groups(grant_.claims, settings_))
            return fail(Failure::Kind::ended,
                        "The provider no longer states the account's groups. Sign in again. If "
                        "this recurs, the operator should let it put them into UserInfo.");
        auto account = read_account(claims_, settings_, grant_.name);
        if (account && is_refresh_ && account->id != grant_.id)
            return fail(Failure::Kind::ended, "The account's id has changed. Sign in again.");
        if (account) account->auth_time = auth_time;
        // The provider may have withdrawn a key that only an earlier ID token has stated.
        if (account && uses_old_claims && has_record(grant_.claims, settings_))
            account->record.clear();
        return account;
    }

    Result<void> take_id_token(const std::string& text, const Expected& expected) {
        auto token = parse_id_token(text);
        if (!token) return std::unexpected{token.error()};
        if (auto valid = endpoints_.verify(metadata_, token->signature, expected.now, stop_);
            !valid)
            return valid;
        if (auto valid = check_id_claims(token->claims, settings_, expected); !valid) return valid;
        claims_ = std::move(token->claims);
        grant_.claims = keep_used_claims(claims_, settings_);
        return {};
    }

    Result<void> add_userinfo(const std::string& access_token) {
        const auto userinfo = Endpoints::request_userinfo(
            metadata_, access_token,
            is_refresh_ ? Failure::Kind::ended : Failure::Kind::misconfigured, stop_);
        if (!userinfo) return std::unexpected{userinfo.error()};
        if (text_or_empty(*userinfo, "sub") != text_or_empty(claims_, "sub"))
            return fail(Failure::Kind::refused,
                        "The provider's UserInfo has another subject than its ID token.");
        for (const auto& [name, value] : *userinfo->members()) {
            if (name == "sub" || value.is_null()) continue;
            claims_.set(name, value);
            grant_.claims.erase(name);  // so if UserInfo leaves it out later, it is gone
        }
        return {};
    }

    const Settings& settings_;
    Endpoints& endpoints_;
    const Metadata& metadata_;
    const std::stop_token& stop_;
    Grant grant_;
    bool is_refresh_;
    base::Json claims_;  // only those that the provider has really stated
};

}  // namespace

Provider::Provider(std::shared_ptr<const Settings> settings)
    : settings_{std::move(settings)}, endpoints_{std::make_unique<Endpoints>(settings_)} {}

Provider::~Provider() = default;

Result<void> Provider::check(const std::stop_token& stop) const { return endpoints_->check(stop); }

Result<std::string> Provider::make_login_url(const Login& login, std::int64_t now,
                                             const std::stop_token& stop) {
    const auto metadata = endpoints_->discover(now, stop);
    if (!metadata) return std::unexpected{metadata.error()};
    return write_login_url(*metadata, *settings_, login);
}

Result<Account> Provider::redeem(const Login& login, const std::string& code,
                                 const std::string& iss, std::int64_t now,
                                 const std::stop_token& stop) {
    const auto metadata = endpoints_->discover(now, stop);
    if (!metadata) return std::unexpected{metadata.error()};
    if (iss.empty() ? metadata->sends_issuer : iss != settings_->issuer)
        return fail(Failure::Kind::refused,
                    "The code has not come back with the provider's issuer (iss). Sign in again.");
    const auto tokens = endpoints_->request_tokens(*metadata,
                                                   {{"grant_type", "authorization_code"},
                                                    {"code", code},
                                                    {"code_verifier", login.verifier},
                                                    {"redirect_uri", login.return_url}},
                                                   stop);
    if (!tokens) return std::unexpected{tokens.error()};
    TokenReader reader{*settings_, *endpoints_, *metadata, stop, {{}, login.nonce}};
    return reader.read(*tokens, {login.nonce, now, login.fresh_since});
}

Result<Account> Provider::refresh(const std::string& refresh_token, std::int64_t now,
                                  const std::stop_token& stop) {
    const auto grant = Grant::read(refresh_token, settings_->issuer);
    if (!grant)
        return fail(Failure::Kind::ended, "The session is not of this provider. Sign in again.");
    const auto metadata = endpoints_->discover(now, stop);
    if (!metadata) return std::unexpected{metadata.error()};
    const auto tokens = endpoints_->request_tokens(
        *metadata, {{"grant_type", "refresh_token"}, {"refresh_token", grant->token}}, stop);
    if (!tokens) return std::unexpected{tokens.error()};
    TokenReader reader{*settings_, *endpoints_, *metadata, stop, *grant};
    return reader.read(*tokens, {grant->nonce, now, {}, text_or_empty(grant->claims, "sub")});
}

}  // namespace oidc
