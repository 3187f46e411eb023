// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <map>
#include <string>

#include "wire/swarm.hpp"

namespace swarm {

/// Limits how many connections one address group may have.  Without a limit, a single computer
/// could take all connections of a node and keep new nodes out.
///
/// A connection is no longer counted when its peer has shown that it is useful (`exempt`).  So
/// honest nodes with the same address do not block each other for long.
class ConnectionLimits {
  public:
    /// Requires: max_per_group > 0.
    explicit ConnectionLimits(std::size_t max_per_group) : max_{max_per_group} {}

    /// Counts a new connection.  Returns false, and does not count it, if the group has reached the
    /// limit.
    bool add(wire::PeerId peer, const std::string& address_group);
    /// Stops counting a connection.  Does nothing if it is not counted.
    void exempt(wire::PeerId peer) { remove(peer); }
    void remove(wire::PeerId peer);
    [[nodiscard]] std::size_t count(const std::string& address_group) const;

  private:
    std::size_t max_;
    std::map<wire::PeerId, std::string> groups_;
    std::map<std::string, std::size_t> counts_;
};

}  // namespace swarm
