// SPDX-License-Identifier: Apache-2.0
#include "client/sign_in.hpp"

#include <cstdio>
#include <map>

#include "api/access/credentials.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/node_reply.hpp"
#include "client/wallets/wallet_files.hpp"
#include "http/in_process.hpp"
#include "ledger/tokens/login_token.hpp"
#include "os/whole_file.hpp"
#include "store/api_key.hpp"

namespace client {

using base::Json;

namespace {

Json read_signed_in_reply(const http::HttpReply& reply) {
    try {
        return read_reply(reply);
    } catch (const RefusedError& error) {
        if (reply.status == 401) throw SignedOutError{error.what()};
        throw;
    }
}

/// Returns SCHEME://HOST:PORT of an address that may have a path.
std::string without_path(const std::string& url) {
    return url.substr(0, url.find('/', url.find("//") + 2));
}

bool is_still_accepted(const Credential& credential) {
    try {
        (void)credential.get("/v1/sessions");
        return true;
    } catch (const RefusedError&) {
        return false;
    }
}

}  // namespace

Json Credential::get(const std::string& path) const {
    return read_signed_in_reply(get_with_retries(origin_ + path, bearer_));
}

Json Credential::post(const std::string& path, const Json& body) const {
    return read_signed_in_reply(http::http_request(
        "POST", origin_ + path, {"application/json", base::write_json(body), bearer_}));
}

std::string login_origin(const CommonOptions& common) {
    const auto url = node_url(common);
    const auto origin = api::parse_origin(without_path(url));
    if (!origin)
        throw UsageError{"A login needs an address such as https://HOST:PORT, but the address is " +
                         url + '.'};
    const auto path = full_url(url.substr(without_path(url).size()), "");
    // `localhost` can also mean ::1, where another user of this machine may listen.
    constexpr std::string_view kLocalhost = "http://localhost:";
    if (origin->text.starts_with(kLocalhost))
        return "http://127.0.0.1:" + origin->text.substr(kLocalhost.size()) + path;
    if (!origin->is_secure())
        throw UsageError{"Others on the network could read a login to " + url +
                         ". Use an address that begins with https://."};
    return origin->text + path;
}

Json log_in(jose::Signer& signer, const std::string& origin, std::vector<std::string> scopes) {
    // The node chooses only the nonce.  If it could choose the origin, it could relay the login.
    const auto nonce = text_of(get(origin, "/v1/login/challenge"), "nonce");
    if (!ledger::is_login_nonce(nonce))
        throw RefusedError{"The challenge of " + origin +
                           " is not valid, so the wallet has not signed it."};
    const auto time = now();
    const ledger::Grant grant{without_path(origin),
                              std::move(scopes),
                              time,
                              {time.seconds + ledger::kLoginClockLeewaySeconds}};
    const auto token = jose::sign_token(signer, jose::Typ::login,
                                        base::write_json(ledger::login_payload(grant, nonce)));
    auto answer =
        read_reply(http::http_request("POST", origin + "/v1/login", {"application/jwt", token}));
    if (!ledger::parse_access_token(text_of(answer, "access_token"), {{grant.origin}, now()}))
        throw RefusedError{"The access token of " + origin +
                           " is not valid. Check the clocks of both machines."};
    return answer;
}

SavedLogin::SavedLogin(const CommonOptions& common, std::string origin)
    : origin_{std::move(origin)},
      path_{common.home + '/' + (common.wallet.empty() ? "wallet" : common.wallet) + '.' +
            base::hex(base::sha256(origin_)).substr(0, 16) + ".login"} {}

void SavedLogin::save(const std::string& token) const { os::write_file(path_, token, 0600); }

std::optional<Credential> SavedLogin::find(const std::string& scope) const {
    const auto text = os::read_file(path_, ledger::kLoginTokenBytesMax).value_or("");
    const auto jws = jose::parse_jws(text, jose::Typ::access);
    if (!jws) return std::nullopt;
    // Whether the token has expired depends on the clock of the node, so it is not checked here.
    const auto claims =
        ledger::read_access_payload(base::parse_json(jws->payload).value_or(Json{}));
    if (!claims || claims->grant.origin != without_path(origin_)) return std::nullopt;
    if (!scope.empty() && !claims->grant.has_scope(scope)) return std::nullopt;
    return Credential{origin_, text};
}

bool SavedLogin::revoke() const {
    auto credential = find();
    try {
        if (credential) credential->post("/v1/logout", Json::object());
    } catch (const SignedOutError&) {
        credential.reset();
    }
    std::remove(path_.c_str());
    return credential.has_value();
}

Credential operator_credential(const std::string& home, const std::string& origin) {
    if (auto key = store::find_api_key(home, origin)) return {origin, std::move(*key)};
    throw RefusedError{"Only the operator of a node can do this, and the node of " + home +
                       " does not run at " + origin +
                       ". Start it, or pass the data directory of the running node with --home."};
}

Credential sign_in(const CommonOptions& common, const std::string& scope,
                   jose::Signer* open_wallet) {
    const auto origin = login_origin(common);
    if (auto key = store::find_api_key(common.home, origin)) return {origin, std::move(*key)};
    (void)get(origin, "/v1/login/challenge");  // without a node, do not ask for the passphrase
    if (auto saved = SavedLogin{common, origin}.find(scope); saved && is_still_accepted(*saved))
        return std::move(*saved);
    const auto opened = open_wallet == nullptr ? client::open_wallet(common) : nullptr;
    return {origin,
            text_of(log_in(opened ? *opened : *open_wallet, origin, {scope}), "access_token")};
}

Json get_signed_in(const CommonOptions& common, const std::string& path,
                   jose::Signer* open_wallet) {
    if (common.node_url == http::kInProcessUrl) return get(common.node_url, path);
    const auto origin = login_origin(common);
    // api.key is looked up for each request, because its node may have ended meanwhile.
    if (const auto key = store::find_api_key(common.home, origin))
        return Credential{origin, *key}.get(path);
    static std::map<std::string, Credential> tokens;
    const auto name = origin + ' ' + wallet_path(common);
    try {
        if (const auto known = tokens.find(name); known != tokens.end())
            return known->second.get(path);
    } catch (const SignedOutError&) {
        tokens.erase(name);
    }
    return tokens.emplace(name, sign_in(common, "private", open_wallet)).first->second.get(path);
}

}  // namespace client
