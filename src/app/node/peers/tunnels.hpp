// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "node/options.hpp"
#include "node/peers/origin_choice.hpp"
#include "swarm/torrent_swarm.hpp"
#include "tunnel/bridge.hpp"

namespace node {

/// Returns the pass for an origin, or an empty text if the node has no wallet or cannot sign now.
using SignPass = std::function<std::string(const std::string& origin)>;

/// Tells the bridge and libtorrent which origins to dial, and the operator what fails.  Only the
/// loop thread may use this class.
class Tunnels {
  public:
    Tunnels(const Options& options, swarm::TorrentSwarm& torrents, const logging::Logger& log);

    void set_signer(SignPass sign) { sign_ = std::move(sign); }
    void skip_wait(const std::string& origin) { choice_.skip_wait(origin); }
    /// Call it about once per second.  `view` is null before the engine runs.
    void update(const OriginChoice::Origins& origins, const std::vector<swarm::PeerStats>& peers,
                const engine::View* view);

    /// Returns the wanted origins that have refused the last pass.
    [[nodiscard]] std::vector<std::string> list_refusing() const;
    /// Returns the reason for each wanted origin whose last attempt has failed.
    [[nodiscard]] std::map<std::string, std::string> list_problems() const;
    /// Also replaces the aliases in `info.peers`.
    void describe(api::NodeInfo& info) const;
    /// Returns an origin, or the IP address of a caller with the port 443, for an alias, and
    /// otherwise the same address.
    [[nodiscard]] std::string name_peer(const std::string& address) const;
    [[nodiscard]] bool is_tunnel(const std::string& address) const;
    tunnel::Bridge& bridge() { return bridge_; }

  private:
    struct Pass {
        std::string token;
        OriginChoice::Time due;  // for its renewal
    };

    [[nodiscard]] std::string find_origin(const std::string& alias) const;
    std::string renew_pass(const std::string& origin, OriginChoice::Time now);
    void close_former_members(const engine::View& view);
    void log_problems(const std::map<std::string, tunnel::RouteState>& states) const;

    const Options& options_;
    swarm::TorrentSwarm& torrents_;
    const logging::Logger& log_;
    tunnel::Bridge bridge_;
    SignPass sign_;
    OriginChoice choice_;
    std::set<std::string> wanted_;
    std::map<std::string, Pass> passes_;
    std::map<std::string, tunnel::RouteState> states_;
};

}  // namespace node
