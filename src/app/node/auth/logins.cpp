// SPDX-License-Identifier: Apache-2.0
#include "node/auth/logins.hpp"

#include <algorithm>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/respond.hpp"
#include "base/loose_json.hpp"
#include "chain/valid_block.hpp"
#include "os/random.hpp"

namespace node {

using api::Response;
using base::Json;
using ledger::AccessClaims;

namespace {

Response login_document(const Json& json) {
    return {200, "application/json", base::write_json(json) + '\n', {}};
}

Response refuse_login_body(const std::string& form) {
    return api::problem(400, "Bad Request", "The body must be " + form + '.');
}

Response refuse_ended_browser() {
    return api::unauthorized(
        "The browser session has ended. Run `jotchain login --browser` again.");
}

Response refuse_ticket() {
    return api::problem(404, "Not Found",
                        "The node has no secret for this ticket. Open your wallet again.");
}

bool is_present_key(const chain::ValidBlock& tip, const base::KeyId& key) {
    const auto owner = ledger::find_wallet_by_key(tip.state, key);
    return owner && !owner->revoked;
}

/// Returns null if the body is not JSON or is too large.
Json read_login_body(const api::Request& request) {
    if (request.body.size() > api::kSigningRequestBytesMax) return {};
    return base::parse_json(request.body).value_or(Json{});
}

/// Returns an empty text if the member is missing or is not a string.
std::string text_in_body(const Json& body, std::string_view name) {
    const Json* member = body.find(name);
    return member != nullptr && member->string() != nullptr ? *member->string() : "";
}

/// Returns whether the caller may see and revoke all tokens of this wallet.
bool manages_wallet(const api::Caller& caller, const base::WalletId& owner) {
    return caller.has_api_key || (caller.wallet == owner && api::has_scope(caller, "sessions"));
}

bool manages_token(const api::Caller& caller, const AccessClaims& token) {
    return caller.token_id == token.id || manages_wallet(caller, token.wallet);
}

Json describe_session(const AccessClaims& token, const Logins::Call& call) {
    const auto owner = ledger::find_wallet(call.tip.state, token.wallet);
    return Json::object({{"expires_in", token.grant.exp.seconds - call.context.now.seconds},
                         {"jti", token.id},
                         {"name", owner ? owner->name : ""},
                         {"scope", token.grant.scope_text()},
                         {"wallet", base::text(token.wallet)}});
}

Response ask_for_signature(api::SigningRequest& request, const Json& body) {
    const auto* actions =
        base::has_members(body, {"actions"}) ? body.find("actions")->array() : nullptr;
    const bool is_certificate =
        base::has_members(body, {"certificate"}) && body.find("certificate")->members() != nullptr;
    if (!is_certificate && (actions == nullptr || actions->empty()))
        return refuse_login_body(R"({"actions":[ACTION,…]} or {"certificate":{…}}, )"
                                 "with at most 8 KiB and no fractions");
    if (!request.ask(body.members()->front().value))
        return api::problem(
            409, "Conflict",
            "The previous transaction still waits. Answer the question in the terminal first.");
    return login_document(request.to_json());
}

}  // namespace

Logins::Logins(const std::string& home, std::string api_key, std::int64_t rate)
    : api_key_{std::move(api_key)},
      challenges_{os::random_bytes(32)},
      tokens_{home},
      limits_{rate} {}

std::expected<api::Caller, Response> Logins::identify(std::string_view bearer, const Call& call) {
    if (api::is_same_secret(bearer, api_key_)) return api::Caller{true, {}, {}, {}};
    const std::scoped_lock lock{mutex_};
    end_browser_sessions(call.context.now);
    const auto token = tokens_.verify(bearer, call.context, call.tip);
    if (token) return api::Caller{false, token->wallet, token->grant.scopes, token->id};
    const char* advice = call.http.audience() == api::Audience::programs
                             ? api::kAccountKeyAdvice
                             : "Run `jotchain login` to get a new token.";
    auto refusal = api::problem(401, "Unauthorized", token.error() + ' ' + advice);
    refusal.headers.emplace_back("WWW-Authenticate", R"(Bearer error="invalid_token")");
    return std::unexpected{std::move(refusal)};
}

bool Logins::is_active(const std::string& token_id, const chain::ValidBlock& tip, base::Time now) {
    const std::scoped_lock lock{mutex_};
    const auto* token = tokens_.find(token_id, now);
    return token != nullptr && is_present_key(tip, token->key);
}

std::optional<Response> Logins::charge(const api::Request& request, std::string_view route,
                                       std::int64_t cost, std::int64_t steady_ms) {
    const std::scoped_lock lock{mutex_};
    return limits_.charge(request, route, cost, steady_ms);
}

Response Logins::respond(api::LoginRequest what, const Call& call) {
    const std::scoped_lock lock{mutex_};
    end_browser_sessions(call.context.now);
    auto response = dispatch(what, call);
    response.headers.emplace_back("Cache-Control", "no-store");
    return response;
}

std::optional<std::string> Logins::issue_for_session(const AccessClaims& claims,
                                                     base::Height height) {
    const std::scoped_lock lock{mutex_};
    return tokens_.issue(claims, height);
}

void Logins::revoke(const AccessTokens::Filter& filter) {
    const std::scoped_lock lock{mutex_};
    tokens_.revoke(filter);
}

Response Logins::dispatch(api::LoginRequest what, const Call& call) {
    using Kind = api::LoginRequest;
    auto* own = browsers_.find_by_page(call.http.caller.token_id);
    switch (what) {
        case Kind::challenge: {
            const auto random = os::random_bytes(api::Challenges::kRandomBytes);
            return login_document(
                Json::object({{"expires_in", api::Challenges::kSeconds},
                              {"nonce", challenges_.issue(random, call.context.now)}}));
        }
        case Kind::log_in: return log_in(call);
        case Kind::keys: return list_keys();
        case Kind::sessions: return list_sessions(call);
        case Kind::log_out: return log_out(call);
        case Kind::keep_secret: return keep_secret(call);
        case Kind::resume: return resume(call);
        case Kind::open_browser: return open_browser(call);
        case Kind::poll_browser: return poll_browser(call);
        case Kind::enter_page: return enter_page(call);
        case Kind::renew_page:
            return own == nullptr ? refuse_ended_browser() : issue_for_page(*own, call);
        case Kind::ask_signature:
            return own == nullptr ? refuse_ended_browser()
                                  : ask_for_signature(own->request, read_login_body(call.http));
        case Kind::read_answer:
            return own == nullptr ? refuse_ended_browser() : login_document(own->request.to_json());
    }
    std::unreachable();
}

Response Logins::log_in(const Call& call) {
    std::string_view text{call.http.body};
    if (text.ends_with('\n')) text.remove_suffix(1);
    const auto login = ledger::parse_login_token(text, call.context);
    if (!login && login.fault() == base::Fault::wrong_network)
        return api::unauthorized(
            "The login was signed for an address that is not one of this node. Another node may "
            "have relayed it. If you use a proxy, a tunnel or a host name, the operator must start "
            "the node with --api-origin and that address.");
    if (!login) return api::refused(login.error());
    if (!challenges_.is_open(login->nonce, call.context.now))
        return api::unauthorized(
            "The challenge has expired, was already used, or is not from this node. Log in again.");
    const auto owner = ledger::find_wallet_by_key(call.tip.state, login->jws.kid);
    if (!owner || owner->revoked) return api::refused(base::Fault::unknown_wallet);
    if (!verifier_.verify(login->jws, owner->key))  // a closed network does not confirm the key
        return api::refused(call.is_closed ? base::Fault::unknown_wallet
                                           : base::Fault::bad_signature);
    // The wallet pays only now, so that nobody else can use up its logins.
    if (auto refusal = limits_.charge_login(base::text(owner->id), call.steady_ms))
        return std::move(*refusal);
    challenges_.mark_used(login->nonce, call.context.now);
    AccessClaims claims{login->grant, {}, owner->id, owner->key.id()};
    return issue(claims, call);
}

Response Logins::issue(AccessClaims& claims, const Call& call) {
    claims.id = base::hex(os::random_bytes(16));
    claims.grant.iat = call.context.now;
    claims.grant.exp = {call.context.now.seconds + ledger::kLoginSecondsMax};
    const auto token = tokens_.issue(claims, call.tip.height());
    if (!token)
        return api::problem(503, "Service Unavailable",
                            "This node has too many sessions. Try again in a few minutes.");
    auto json = describe_session(claims, call);
    json.set("access_token", *token);
    json.set("token_type", "Bearer");
    return login_document(json);
}

Response Logins::list_keys() {
    const auto& key = tokens_.public_key();
    auto jwk = jose::to_jwk(key);
    jwk.set("alg", "RS256");
    jwk.set("kid", base::text(key.id()));
    jwk.set("use", "sig");
    auto response = login_document(Json::object({{"keys", Json::Array(1, jwk)}}));
    response.type = "application/jwk-set+json";
    return response;
}

Response Logins::list_sessions(const Call& call) const {
    Json::Array sessions;
    for (const auto& token : tokens_.list(call.context.now))
        if (manages_token(call.http.caller, token))
            sessions.push_back(describe_session(token, call));
    for (const auto& session : call.sign_on_sessions) {
        sessions.push_back(describe_session(session, call));
        sessions.back().set("sign_on", true);
    }
    return login_document(Json::object({{"sessions", std::move(sessions)}}));
}

Response Logins::log_out(const Call& call) {
    const auto& caller = call.http.caller;
    const auto body = read_login_body(call.http);
    const auto owner = base::id_from_text<base::WalletId>(text_in_body(body, "wallet"));
    const auto id = body == Json::object() ? caller.token_id : text_in_body(body, "jti");
    if ((!owner && id.empty()) || body.members()->size() > 1)
        return refuse_login_body(R"({"jti":ID}, {"wallet":ID}, or {} for the caller's token)");
    if (owner && !manages_wallet(caller, *owner))
        return api::refuse_caller(caller,
                                  "Only the operator of the node, or the wallet itself with the "
                                  "scope `sessions`, can revoke all tokens of a wallet.");
    const auto is_named = [&](const AccessClaims& token) {
        return manages_token(caller, token) && (owner ? token.wallet == *owner : token.id == id);
    };
    // Single sign-on ends its sessions after this answer.
    const auto count = std::ranges::count_if(tokens_.list(call.context.now), is_named) +
                       std::ranges::count_if(call.sign_on_sessions, is_named);
    // The token of one tab can end alone.  Any other logout also ends the secrets of its wallet.
    const auto* named = id == caller.token_id ? nullptr : tokens_.find(id, call.context.now);
    if (const auto wallet = named != nullptr && is_named(*named) ? named->wallet : owner)
        secrets_.forget([&](const api::KeptSecret& kept) { return kept.wallet == *wallet; });
    const bool has_revoked = tokens_.revoke(is_named) > 0;  // also expired ones
    if (!owner && count == 0 && !has_revoked)
        return api::problem(
            404, "Not Found",
            "There is no token with this id that you may revoke. `jotchain sessions` lists them.");
    end_browser_sessions(call.context.now);
    return login_document(Json::object({{"revoked", count}}));
}

Response Logins::keep_secret(const Call& call) {
    using api::KeptSecrets;
    const auto& caller = call.http.caller;
    const auto now = call.context.now;
    const auto* token = tokens_.find(caller.token_id, now);
    if (token == nullptr || api::has_scope(caller, "page") || api::has_scope(caller, "sign"))
        return api::refuse_caller(caller, "This needs the access token of a wallet file.");
    const auto body = read_login_body(call.http);
    const auto secret = text_in_body(body, "secret");
    auto ticket = text_in_body(body, "ticket");
    const auto seconds = base::loose::number_or(body, "seconds", -1);
    if (!base::has_members(body, {"seconds", secret.empty() ? "ticket" : "secret"}) ||
        secret.size() > KeptSecrets::kSecretBytesMax || seconds < 0 ||
        seconds > KeptSecrets::kSecondsMax)
        return refuse_login_body(R"({"secret":TEXT,"seconds":N} or {"ticket":TEXT,"seconds":N}, )"
                                 "with at most 128 bytes and 43,200 seconds");
    if (!secret.empty()) {
        ticket = base::hex(os::random_bytes(32));
        if (!secrets_.add(ticket, {secret, token->wallet, token->key, now, now}))
            return api::problem(503, "Service Unavailable",
                                "This node keeps too many secrets. Try again later.");
    }
    auto* kept = secrets_.find(ticket);
    if (kept == nullptr || kept->wallet != token->wallet) return refuse_ticket();
    kept->expires = {now.seconds + seconds};
    if (seconds == 0) secrets_.forget([kept](const api::KeptSecret& one) { return &one == kept; });
    return login_document(Json::object({{"ticket", ticket}}));
}

Response Logins::resume(const Call& call) {
    const auto* kept = secrets_.find(text_in_body(read_login_body(call.http), "ticket"));
    if (kept == nullptr) return refuse_ticket();
    if (is_present_key(call.tip, kept->key))
        return login_document(Json::object({{"secret", kept->secret}}));
    secrets_.forget([key = kept->key](const api::KeptSecret& one) { return one.key == key; });
    return refuse_ticket();
}

Response Logins::open_browser(const Call& call) {
    const api::BrowserSession session{.id = base::hex(os::random_bytes(32)),
                                      .code = base::hex(os::random_bytes(32)),
                                      .wallet = *call.http.caller.wallet,
                                      .opened = call.context.now,
                                      .polled = call.context.now,
                                      .command_token = call.http.caller.token_id};
    if (!browsers_.add(session))
        return api::problem(409, "Conflict",
                            "There are too many browser sessions; a wallet can have 4. End them "
                            "with `jotchain logout --all`.");
    return login_document(Json::object({{"code", session.code}, {"id", session.id}}));
}

Response Logins::poll_browser(const Call& call) {
    const auto body = read_login_body(call.http);
    const bool has_answer = base::has_members(body, {"id", "number", "result"}) &&
                            body.find("number")->integer() != nullptr;
    if (!has_answer && !base::has_members(body, {"id"}))
        return refuse_login_body(R"({"id":ID} or {"id":ID,"number":NUMBER,"result":RESULT})");
    auto* session = browsers_.find(text_in_body(body, "id"), *call.http.caller.wallet);
    if (session == nullptr) return refuse_ended_browser();
    session->polled = call.context.now;
    // The command logs in again before its token expires.
    const auto old = std::exchange(session->command_token, call.http.caller.token_id);
    if (old != session->command_token)
        tokens_.revoke([&](const AccessClaims& token) { return token.id == old; });
    if (has_answer) session->request.answer(*body.find("number")->integer(), *body.find("result"));
    auto json = session->request.to_json();
    json.set("has_page", !session->page_token.empty());
    return login_document(json);
}

Response Logins::enter_page(const Call& call) {
    auto* session = browsers_.find_by_code(text_in_body(read_login_body(call.http), "code"));
    if (session == nullptr)
        return api::unauthorized(
            "This link was already used or has expired. Run `jotchain login --browser` again.");
    return issue_for_page(*session, call);
}

/// The page gets at most the rights of the command, and its previous token ends.
Response Logins::issue_for_page(api::BrowserSession& session, const Call& call) {
    // Pages have their own budget, so that a stolen token cannot keep the wallet from logging in.
    if (auto refusal =
            limits_.charge_login("pages of " + base::text(session.wallet), call.steady_ms))
        return std::move(*refusal);
    const auto* command = tokens_.find(session.command_token, call.context.now);
    if (command == nullptr) return refuse_ended_browser();
    auto claims = *command;
    claims.grant.scopes = {"page"};
    if (command->grant.has_scope("private")) claims.grant.scopes.emplace_back("private");
    auto response = issue(claims, call);
    if (response.status != 200) return response;
    const auto old = std::exchange(session.page_token, claims.id);
    tokens_.revoke([&](const AccessClaims& token) { return token.id == old; });
    return response;
}

void Logins::end_browser_sessions(base::Time now) {
    secrets_.forget_expired(now);
    const auto ended = browsers_.remove_ended(
        now, [&](const std::string& id) { return tokens_.find(id, now) != nullptr; });
    if (!ended.empty())
        tokens_.revoke([&](const AccessClaims& token) { return ended.contains(token.id); });
}

}  // namespace node
