// SPDX-License-Identifier: Apache-2.0
// In a closed network, almost every request needs a login.  Commands need not know that: the first
// refusal makes them sign in.
#include "client/member_requests.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <mutex>

#include "client/client.hpp"
#include "client/node_reply.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/wallet_files.hpp"
#include "http/in_process.hpp"
#include "store/api_key.hpp"

namespace client {
namespace {

struct KnownNode {
    CommonOptions common;
    std::string origin = {};  // to which `bearer` may be sent
    std::string bearer = {};
};

struct KnownNodes {
    std::recursive_mutex mutex;  // a login sends requests itself
    std::map<std::string, KnownNode> by_url;
    jose::Signer* new_key = nullptr;  // see ReplacingKey
};

KnownNodes& known_nodes() {
    static KnownNodes nodes;
    return nodes;
}

/// Returns api.key, a saved token that has not just been refused, or a new one.  That is saved, so
/// that the next commands need no passphrase to read.
std::string find_member_bearer(const KnownNode& node) {
    const auto& common = node.common;
    if (auto key = store::find_api_key(common.home, node.origin)) return std::move(*key);
    const SavedLogin saved{common, node.origin};
    if (const auto token = saved.find(); token && token->bearer() != node.bearer)
        return token->bearer();
    if (!std::filesystem::exists(wallet_path(common)))
        throw RefusedError{"The network of " + node.origin +
                           " is closed, so this command needs "
                           "the wallet of a member, but there is none at " +
                           wallet_path(common) +
                           ". Pass the data directory of a member with --home."};
    // Each token needs a scope, and this one opens no private values.
    const auto get_token = [&](jose::Signer& key) {
        return text_of(log_in(key, node.origin, {"sessions"}), "access_token");
    };
    std::string token;
    try {
        token = get_token(*open_wallet(common));
    } catch (const RefusedError&) {
        if (known_nodes().new_key == nullptr) throw;
        token = get_token(*known_nodes().new_key);
    }
    try {
        saved.save(token);
    } catch (const std::system_error&) {
        return token;  // the directory may be read-only
    }
    return token;
}

}  // namespace

ReplacingKey::ReplacingKey(jose::Signer* key) { known_nodes().new_key = key; }

ReplacingKey::~ReplacingKey() { known_nodes().new_key = nullptr; }

void remember_node(const std::string& url, const CommonOptions& common) {
    if (url == http::kInProcessUrl) return;  // it has the credential of its caller
    auto& [mutex, by_url, new_key] = known_nodes();
    const std::scoped_lock lock{mutex};
    auto& node = by_url[full_url(url, "/")];
    // A function that knows only the address must not end the login of its command.
    if (common.home.empty() && !node.common.home.empty()) return;
    if (node.common.home != common.home || node.common.wallet != common.wallet) node = {common};
    node.common = common;
    node.common.node_url = url;
}

http::HttpReply send_request(std::string_view method, const std::string& url, http::HttpBody body) {
    auto& [mutex, by_url, new_key] = known_nodes();
    std::unique_lock lock{mutex};
    const auto known =
        std::ranges::find_if(by_url, [&](const auto& node) { return url.starts_with(node.first); });
    const bool may_sign_in =
        known != by_url.end() && body.bearer.empty() && !url.ends_with("/v1/login/challenge");
    if (!may_sign_in) {
        lock.unlock();
        return http::http_request(method, url, body);
    }
    const auto path = url.substr(known->first.size() - 1);
    // A saved token may have ended, so the third attempt has a new one.
    for (int attempt = 1;; ++attempt) {
        const auto used = known->second;
        lock.unlock();
        body.bearer = used.bearer;
        auto reply =
            http::http_request(method, used.bearer.empty() ? url : used.origin + path, body);
        const bool needs_login =
            used.bearer.empty() ? has_code(reply, "members_only") : reply.status == 401;
        if (!needs_login || attempt == 3) return reply;
        lock.lock();
        auto& node = known->second;
        if (node.bearer != used.bearer) continue;  // another thread has signed in
        node.origin = login_origin(node.common);
        node.bearer = find_member_bearer(node);
    }
}

}  // namespace client
