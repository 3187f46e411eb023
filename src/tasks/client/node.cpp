// SPDX-License-Identifier: Apache-2.0
#include "client/node.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <mutex>
#include <system_error>
#include <utility>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/wallet_files.hpp"
#include "log/notes.hpp"
#include "store/api_key.hpp"

namespace client {

using base::Json;

/// The bearers are empty until they are needed.  They are sent only to the login origin.
struct Node::Login {
    explicit Login(std::optional<WalletLocation> location) : wallet{std::move(location)} {}

    const std::optional<WalletLocation> wallet;
    std::mutex mutex;                 // held during a login, so that only one thread asks the user
    std::string member_bearer;        // for all requests to a closed network
    std::string private_bearer;       // for `get_signed_in`
    jose::Signer* new_key = nullptr;  // see ReplacingKey
};

namespace {

/// Returns api.key, a saved token other than the refused one, or a new token.  That is saved, so
/// that the next commands need no passphrase to read.
std::string find_member_bearer(const Node& origin, const std::string& refused,
                               jose::Signer* new_key) {
    if (auto key = origin.find_api_key()) return std::move(*key);
    const SavedLogin saved{origin};
    if (const auto token = saved.find(); token && token->bearer() != refused)
        return token->bearer();
    const auto& location = *origin.wallet();
    if (!std::filesystem::exists(wallet_path(location)))
        throw RefusedError{"The network of " + origin.address() +
                           " is closed, so this command needs "
                           "the wallet of a member, but there is none at " +
                           wallet_path(location) +
                           ". Pass the data directory of a member with --home."};
    // Each token needs a scope, and this one opens no private values.
    const auto get_token = [&](jose::Signer& key) {
        return text_of(log_in(key, origin, {"sessions"}), "access_token");
    };
    std::string token;
    try {
        token = get_token(*open_wallet(location));
    } catch (const RefusedError&) {
        if (new_key == nullptr) throw;
        token = get_token(*new_key);
    }
    try {
        saved.save(token);
    } catch (const std::system_error&) {
        return token;  // the directory may be read-only
    }
    return token;
}

}  // namespace

Node::Node(std::string address, std::optional<WalletLocation> wallet, Transport& transport,
           Clock& clock)
    : address_{std::move(address)},
      login_{std::make_shared<Login>(std::move(wallet))},
      transport_{&transport},
      clock_{&clock} {}

const std::optional<WalletLocation>& Node::wallet() const { return login_->wallet; }

Node Node::with_wallet(std::optional<WalletLocation> wallet) const {
    return Node{address_, std::move(wallet), *transport_, *clock_};
}

Node Node::at_login_origin() const {
    auto origin = *this;
    if (!transport_->has_caller()) origin.address_ = login_origin(address_);
    return origin;
}

std::optional<std::string> Node::find_api_key() const {
    return wallet() ? store::find_api_key(wallet()->home, address_) : std::nullopt;
}

Json Node::get(const std::string& path) const { return read_reply(send_with_retries("GET", path)); }

std::optional<Json> Node::find(const std::string& path) const {
    const auto reply = send_with_retries("GET", path);
    if (is_absent(reply)) return std::nullopt;
    return read_reply(reply);
}

Json Node::get_signed_in(const std::string& path, jose::Signer* open_wallet) const {
    if (transport_->has_caller()) return get(path);
    const auto origin = at_login_origin();
    // api.key is looked up for each request, because its node may have ended meanwhile.
    if (origin.find_api_key()) return sign_in(origin, "private", open_wallet).get(path);
    if (wallet()) wallet_path(*wallet());  // refuses a data directory of another format
    const std::scoped_lock lock{login_->mutex};
    auto& bearer = login_->private_bearer;
    try {
        if (!bearer.empty()) return Credential{origin, bearer}.get(path);
    } catch (const SignedOutError&) {
        bearer.clear();
    }
    bearer = sign_in(origin, "private", open_wallet).bearer();
    return Credential{origin, bearer}.get(path);
}

Json Node::post(const std::string& path, std::string_view body, std::string_view type) const {
    return read_reply(send("POST", path, {type, body}));
}

http::HttpReply Node::send(std::string_view method, const std::string& path,
                           http::HttpBody body) const {
    if (!body.bearer.empty() || !wallet() || transport_->has_caller())
        return transport_->send(method, address_, path, body);
    std::unique_lock lock{login_->mutex};
    // A saved token may have ended, so the third attempt has a new one.
    for (int attempt = 1;; ++attempt) {
        const auto used = login_->member_bearer;
        lock.unlock();
        body.bearer = used;
        auto reply =
            transport_->send(method, used.empty() ? address_ : login_origin(address_), path, body);
        const bool needs_login =
            used.empty() ? has_code(reply, "members_only") : reply.status == 401;
        if (!needs_login || attempt == 3) return reply;
        lock.lock();
        if (login_->member_bearer != used) continue;  // another thread has signed in
        login_->member_bearer = find_member_bearer(at_login_origin(), used, login_->new_key);
    }
}

http::HttpReply Node::send_with_retries(std::string_view method, const std::string& path,
                                        const http::HttpBody& body) const {
    const auto deadline = clock_->steady_now() + std::chrono::minutes{2};
    for (int attempt = 1;; ++attempt) {
        auto reply = send(method, path, body);
        const std::chrono::seconds delay{std::max(reply.retry_after_seconds, 1)};
        if ((reply.status != 503 && reply.status != 429) || reply.retry_after_seconds < 0 ||
            clock_->steady_now() + delay > deadline)
            return reply;
        if (attempt == 3 && !transport_->has_caller())
            logging::write_note(
                "note: The node is busy. This command tries again for two minutes.");
        clock_->sleep_for(delay);
    }
}

http::HttpReply Node::stream(const std::string& path, const http::StreamedRequest& request) const {
    return transport_->stream(at_login_origin().address(), path, request);
}

ReplacingKey::ReplacingKey(const Node& node, jose::Signer* key) : login_{node.login_} {
    const std::scoped_lock lock{login_->mutex};
    login_->new_key = key;
}

ReplacingKey::~ReplacingKey() {
    const std::scoped_lock lock{login_->mutex};
    login_->new_key = nullptr;
}

}  // namespace client
