// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <libtorrent/socket.hpp>

namespace swarm {

/// Returns IP:PORT.
std::string write_endpoint(const lt::tcp::endpoint& endpoint);

/// Returns false for a peer that has come through a tunnel.
bool can_be_dialled(const lt::tcp::endpoint& endpoint);

/// Addresses to which the node connects for as long as it runs.  DNS names are resolved in a thread
/// of the class, and again every minute, or every ten seconds while the peer is not connected.  Any
/// thread may call the functions, and none waits for DNS.
class AddressBook {
  public:
    AddressBook();
    /// Does not wait for DNS either.
    ~AddressBook();
    AddressBook(const AddressBook&) = delete;
    AddressBook& operator=(const AddressBook&) = delete;

    void add(const std::string& host_port);
    /// Removes all other addresses, and adds these.
    void replace(const std::set<std::string>& addresses);
    /// Sets the endpoints at which the connected peers listen.
    void set_connected(std::vector<lt::tcp::endpoint> endpoints);
    /// Returns true if there are addresses, but no connected peer has one of them.
    [[nodiscard]] bool is_unreachable() const;
    /// Returns all endpoints that are known so far.
    [[nodiscard]] std::vector<lt::tcp::endpoint> endpoints() const;
    /// Returns each HOST:PORT with its endpoints.  The list is empty as long as the name could not
    /// be resolved.
    [[nodiscard]] std::map<std::string, std::vector<lt::tcp::endpoint>> entries() const;

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace swarm
