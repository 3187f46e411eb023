// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <libtorrent/socket.hpp>

namespace swarm {

/// Addresses to which the node connects for as long as it runs.  DNS names are resolved in a thread
/// of the class, and again every minute.  Any thread may call the functions, and none waits for
/// DNS.
class AddressBook {
  public:
    AddressBook();
    /// Does not wait for DNS either.
    ~AddressBook();
    AddressBook(const AddressBook&) = delete;
    AddressBook& operator=(const AddressBook&) = delete;

    void add(const std::string& host_port);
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
