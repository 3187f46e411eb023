// SPDX-License-Identifier: Apache-2.0
#include "client/sign_in.hpp"

#include <fmt/format.h>

#include <atomic>
#include <cstdio>

#include "api/access/credentials.hpp"
#include "client/client.hpp"
#include "client/node_reply.hpp"
#include "client/wallets/wallet_files.hpp"
#include "client/wallets/wallet_location.hpp"
#include "ledger/tokens/login_token.hpp"
#include "log/notes.hpp"
#include "os/whole_file.hpp"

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

/// A request that belongs to a login, or has a credential, must not cause another login.
Node without_login(const Node& node) { return node.with_wallet(std::nullopt); }

Json request_challenge(const Node& node) { return without_login(node).get("/v1/login/challenge"); }

std::string saved_login_path(const WalletLocation& location, const std::string& origin) {
    return location.home + '/' + (location.wallet.empty() ? "wallet" : location.wallet) + '.' +
           base::hex(base::sha256(origin)).substr(0, 16) + ".login";
}

bool is_still_accepted(const Credential& credential) {
    try {
        (void)credential.get("/v1/sessions");
        return true;
    } catch (const RefusedError&) {
        return false;
    }
}

/// Someone who names a wallet may want to see what its roles open.  One note is enough for a
/// command.
void note_operator_rights(const Node& origin) {
    static std::atomic<bool> has_noted = false;
    const auto& name = origin.wallet().value().wallet;
    if (name.empty() || name == "wallet" || has_noted.exchange(true)) return;
    logging::write_note(fmt::format(
        "note: In the node's directory, this command reads as the operator, and not as {0}. To "
        "read as {0}, copy {0}.jwe to another directory, and pass --home DIR --node {1}.",
        name, origin.address()));
}

}  // namespace

Json Credential::get(const std::string& path) const {
    return read_signed_in_reply(
        without_login(node_).send_with_retries("GET", path, {{}, {}, bearer_}));
}

Json Credential::post(const std::string& path, const Json& body) const {
    return read_signed_in_reply(without_login(node_).send(
        "POST", path, {"application/json", base::write_json(body), bearer_}));
}

std::string login_origin(const std::string& url) {
    const auto origin = api::parse_origin(without_path(url));
    if (!origin)
        throw UsageError{"A login needs an address such as https://HOST:PORT, but the address is " +
                         url + '.'};
    auto path = url.substr(without_path(url).size());
    if (path.ends_with('/')) path.pop_back();
    // `localhost` can also mean ::1, where another user of this machine may listen.
    constexpr std::string_view kLocalhost = "http://localhost:";
    if (origin->text.starts_with(kLocalhost))
        return "http://127.0.0.1:" + origin->text.substr(kLocalhost.size()) + path;
    if (!origin->is_secure())
        throw UsageError{"Others on the network could read a login to " + url +
                         ". Use an address that begins with https://."};
    return origin->text + path;
}

Json log_in(jose::Signer& signer, const Node& node, std::vector<std::string> scopes) {
    const auto& origin = node.address();
    // The node chooses only the nonce.  If it could choose the origin, it could relay the login.
    const auto nonce = text_of(request_challenge(node), "nonce");
    if (!ledger::is_login_nonce(nonce))
        throw RefusedError{"The challenge of " + origin +
                           " is not valid, so the wallet has not signed it."};
    const auto time = node.clock().now();
    const ledger::Grant grant{without_path(origin),
                              std::move(scopes),
                              time,
                              {time.seconds + ledger::kLoginClockLeewaySeconds}};
    const auto token = jose::sign_token(signer, jose::Typ::login,
                                        base::write_json(ledger::login_payload(grant, nonce)));
    auto answer =
        read_reply(without_login(node).send("POST", "/v1/login", {"application/jwt", token}));
    if (!ledger::parse_access_token(text_of(answer, "access_token"),
                                    {{grant.origin}, node.clock().now()}))
        throw RefusedError{"The access token of " + origin +
                           " is not valid. Check the clocks of both machines."};
    return answer;
}

SavedLogin::SavedLogin(Node node)
    : node_{std::move(node)}, path_{saved_login_path(node_.wallet().value(), node_.address())} {}

void SavedLogin::save(const std::string& token) const { os::write_file(path_, token, 0600); }

std::optional<Credential> SavedLogin::find(const std::string& scope) const {
    const auto text = os::read_file(path_, ledger::kLoginTokenBytesMax).value_or("");
    const auto jws = jose::parse_jws(text, jose::Typ::access);
    if (!jws) return std::nullopt;
    // Whether the token has expired depends on the clock of the node, so it is not checked here.
    const auto claims =
        ledger::read_access_payload(base::parse_json(jws->payload).value_or(Json{}));
    if (!claims || claims->grant.origin != without_path(node_.address())) return std::nullopt;
    if (!scope.empty() && !claims->grant.has_scope(scope)) return std::nullopt;
    return Credential{node_, text};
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

Credential operator_credential(const Node& node) {
    if (auto key = node.find_api_key()) return {node, std::move(*key)};
    throw RefusedError{"Only the operator of a node can do this, and the node of " +
                       node.wallet().value().home + " does not run at " + node.address() +
                       ". Start it, or pass the data directory of the running node with --home."};
}

Credential sign_in(const Node& node, const std::string& scope, jose::Signer* open_wallet) {
    if (node.transport().has_caller()) return {node, ""};
    const auto origin = node.at_login_origin();
    if (auto key = origin.find_api_key()) {
        note_operator_rights(origin);
        return {origin, std::move(*key)};
    }
    request_challenge(origin);  // without a node, do not ask for the passphrase
    if (node.wallet()) {
        if (auto saved = SavedLogin{origin}.find(scope); saved && is_still_accepted(*saved))
            return std::move(*saved);
    } else if (open_wallet == nullptr) {
        throw UsageError{"A login to " + origin.address() + " needs a wallet."};
    }
    const auto opened = open_wallet == nullptr ? client::open_wallet(*node.wallet()) : nullptr;
    return {origin,
            text_of(log_in(opened ? *opened : *open_wallet, origin, {scope}), "access_token")};
}

}  // namespace client
