// SPDX-License-Identifier: Apache-2.0
// Carries BitTorrent connections through HTTPS.  Each one becomes a WebSocket to `GET /v1/peer`.
//
// libtorrent knows nothing of this.  It dials an *alias*, which is a loopback address on which the
// bridge listens for one origin.  For a caller, the bridge connects to libtorrent from an alias of
// the caller's address, so that the limits for an address still apply.  The TLS of the peers, and
// the proofs of their wallets, stay inside.
//
// The proxy setting of libtorrent is no alternative, because it disables all incoming connections.
#pragma once
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "base/id.hpp"
#include "http/line.hpp"

namespace tunnel {

inline constexpr std::size_t kTunnelsPerAddress = 16;  // of callers without a pass
inline constexpr std::size_t kTunnelsOfStrangers = 100;
inline constexpr std::size_t kTunnelsPerWallet = 64;
inline constexpr std::size_t kTunnelsOfMembers = 600;

struct Caller {
    std::string address;                   // IP
    std::optional<base::WalletId> wallet;  // of its pass
};

/// How the bridge reaches an origin.
struct Route {
    bool is_wanted = false;  // otherwise it has no tunnels
    std::string pass = {};
    /// See http::UpgradeRequest.  Any thread may call it.
    std::function<bool(const std::string&)> may_dial = {};
};

struct RouteState {
    std::string alias = {};    // IP:PORT
    std::string problem = {};  // of the last attempt; empty if that has succeeded
    int status = 0;            // with which the origin has refused it
    bool is_private = false;   // Route::may_dial has refused it
};

/// Any thread may call the functions, and none waits for the network.  One thread copies the bytes.
/// Each attempt to connect has a thread of its own, because libcurl blocks.
class Bridge {
  public:
    /// libtorrent listens at this address, which can be 0.0.0.0 or ::.
    Bridge(const std::string& listen, int port);
    /// Closes all tunnels, and ends the attempts.
    ~Bridge();
    Bridge(const Bridge&) = delete;
    Bridge& operator=(const Bridge&) = delete;

    [[nodiscard]] bool has_slot(const Caller& caller) const;
    /// Closes the line if no slot is free any more.
    void accept(Caller caller, std::unique_ptr<http::Line> line);
    void close_callers(const std::function<bool(const Caller&)>& must_go);
    /// Returns the address of the caller that has this IP:PORT for libtorrent.
    [[nodiscard]] std::optional<std::string> find_caller(const std::string& alias) const;

    /// Replaces all routes.  An origin keeps its alias as long as it has one.  After a failure, the
    /// bridge waits up to 30 seconds before it tries that origin again.
    void set_routes(std::map<std::string, Route> routes);
    /// Leaves out an origin for which the machine has no socket left.
    [[nodiscard]] std::map<std::string, RouteState> list_routes() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace tunnel
