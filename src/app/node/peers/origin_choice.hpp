// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"

namespace node {

/// Decides to which origins a node wants tunnels.  A direct connection is preferred, so it gets
/// some seconds first, and it replaces a tunnel to the same wallet.
class OriginChoice {
  public:
    using Time = std::chrono::steady_clock::time_point;
    static constexpr std::chrono::seconds kDirectWait{5};

    struct Connection {
        std::optional<base::WalletId> wallet = {};
        bool is_outgoing = false;
        bool is_tunnel = false;
        std::string origin = {};  // of an outgoing tunnel
    };
    struct Origins {
        std::set<std::string> given = {};  // by the operator; they serve while no peer is connected
        std::map<base::WalletId, std::string> announced = {};
    };

    std::set<std::string> choose(const Origins& origins, const std::vector<Connection>& connections,
                                 Time now);
    /// Call this if a direct connection has had its time already.
    void skip_wait(const std::string& origin) { needed_since_[origin] = Time{} - kDirectWait; }

  private:
    std::map<std::string, Time> needed_since_;
};

}  // namespace node
