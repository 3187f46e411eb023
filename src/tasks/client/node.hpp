// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/json.hpp"
#include "client/clock.hpp"
#include "client/transport.hpp"
#include "client/wallets/wallet_location.hpp"
#include "jose/jws.hpp"

namespace client {

/// A node as its client sees it: an address, a login, a transport and a clock.  Every task gets its
/// node as an argument.  So the same task runs in a command, inside a node, and in a unit test.
///
/// In a closed network, almost every request needs a login.  Tasks need not know that: the first
/// refusal makes this object sign in with its wallet.  Copies are cheap and share the login, so a
/// command signs in only once.  Several threads may use it if the transport is thread-safe.
///
/// A `path` can have a query.  All requests throw http::ConnectionError if no answer arrives.
class Node {
  public:
    /// Sends nothing and opens no file.  Without a wallet, a refusal leads to no login.  The
    /// transport and the clock must outlive all copies.
    explicit Node(std::string address, std::optional<WalletLocation> wallet = std::nullopt,
                  Transport& transport = http_transport(), Clock& clock = machine_clock());

    [[nodiscard]] const std::string& address() const { return address_; }
    [[nodiscard]] const std::optional<WalletLocation>& wallet() const;
    [[nodiscard]] const Transport& transport() const { return *transport_; }
    [[nodiscard]] Clock& clock() const { return *clock_; }

    /// Returns the same node for another user, or for nobody.  The result has its own login.
    [[nodiscard]] Node with_wallet(std::optional<WalletLocation> wallet) const;
    /// Returns the same node and login at the address to which secrets may be sent: its origin,
    /// followed by its path if a proxy serves it under one.  Throws UsageError if others on the
    /// network could read them.
    [[nodiscard]] Node at_login_origin() const;
    /// Returns api.key if the node of the wallet's data directory runs at this address now.
    [[nodiscard]] std::optional<std::string> find_api_key() const;

    // These return the document of a successful response.  Otherwise they throw RefusedError with
    // the message of the node.  All except `post` retry as `send_with_retries` does.

    base::Json get(const std::string& path) const;
    /// Returns nothing if the node says that the thing does not exist.
    [[nodiscard]] std::optional<base::Json> find(const std::string& path) const;
    /// Like `get`, with the scope `private`.  It calls `sign_in` the first time, and again when the
    /// token has ended.
    base::Json get_signed_in(const std::string& path, jose::Signer* open_wallet = nullptr) const;
    base::Json post(const std::string& path, std::string_view body,
                    std::string_view type = "application/json") const;

    // These return any response.  node_reply.hpp has the functions that read it.

    /// Signs in if the request has no credential of its own and a closed network wants one.
    [[nodiscard]] http::HttpReply send(std::string_view method, const std::string& path,
                                       http::HttpBody body = {}) const;
    /// Sends a request that changes nothing.  While the node answers 503 or 429 with Retry-After,
    /// for example because its read model is behind, sends it again, for at most two minutes.
    [[nodiscard]] http::HttpReply send_with_retries(std::string_view method,
                                                    const std::string& path,
                                                    const http::HttpBody& body = {}) const;
    /// Sends an upload or a download once, and does not sign in.  It goes to the login origin,
    /// because the key of a file is as secret as a login.
    [[nodiscard]] http::HttpReply stream(const std::string& path,
                                         const http::StreamedRequest& request) const;

  private:
    friend class ReplacingKey;
    struct Login;

    std::string address_;
    std::shared_ptr<Login> login_;
    Transport* transport_;
    Clock* clock_;
};

/// While this object exists, a node signs in to a closed network with this key if that of the
/// wallet is refused.  A command that replaces the wallet's key needs it to see the result.
class ReplacingKey {
  public:
    /// `key` may be null, and must outlive this object.
    ReplacingKey(const Node& node, jose::Signer* key);
    ~ReplacingKey();
    ReplacingKey(const ReplacingKey&) = delete;
    ReplacingKey& operator=(const ReplacingKey&) = delete;

  private:
    std::shared_ptr<Node::Login> login_;
};

}  // namespace client
