// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "store/data_dir.hpp"

namespace node {

/// `peers.json`: up to 32 addresses (HOST:PORT) to which the node connects after the next start.
///
/// Anyone can connect again and again, and name another port each time.  So only peers that have
/// proved a wallet replace other addresses.  They are last in the file.
///
/// The file begins with up to 8 further addresses that have host names.  Only the operator supplies
/// names, so no peer can add or replace one.
class KnownPeers {
  public:
    explicit KnownPeers(const store::DataDir& dir) : dir_{dir} {}
    /// Reads the file.  Ignores everything in it that is not an address.
    std::vector<std::string> load();
    /// Adds the address of a peer of this network if there is a free slot.
    void add(const std::string& address);
    /// Adds the address of a member.  If there is no
    /// free slot, it replaces another peer, or else the oldest member.
    void add_member(const std::string& address);
    /// Adds those of the addresses that have host names.  They replace the oldest names.
    void add_names(const std::vector<std::string>& addresses);
    [[nodiscard]] bool is_empty() const { return names_.empty() && addresses_.empty(); }

  private:
    [[nodiscard]] std::vector<std::string> all() const;
    void write() const;

    const store::DataDir& dir_;
    std::vector<std::string> names_;
    std::vector<std::string> addresses_;
};

}  // namespace node
