// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/sites/site_table.hpp"
#include "store/data_dir.hpp"

namespace node {

/// `peers.json`: up to 32 addresses (HOST:PORT) to which the node connects after the next start.
///
/// Anyone can connect again and again, and name another port each time.  So only peers that have
/// proved a wallet replace other addresses.  They are last in the file.
///
/// The file begins with up to 8 further addresses that have host names.  Only the operator supplies
/// names, so no peer can add or replace one.
///
/// It ends with an object for each *site*: the address that a member has announced in its last
/// note. With those, a node finds the others although they have moved and the node of its link is
/// gone. A member chooses that address freely, so the caller must check where it leads.
class KnownPeers {
  public:
    using IsRevoked = std::function<bool(const base::WalletId&)>;

    explicit KnownPeers(const store::DataDir& dir) : dir_{dir} {}
    /// Reads the file.  Ignores everything in it that is not an address.  Returns no sites.
    std::vector<std::string> load();
    /// Adds the address of a peer of this network if there is a free slot.
    void add(const std::string& address);
    /// Adds the address of a member.  If there is no
    /// free slot, it replaces another peer, or else the oldest member.
    void add_member(const std::string& address);
    /// Adds those of the addresses that have host names.  They replace the oldest names.
    void add_names(const std::vector<std::string>& addresses);
    void update_sites(const engine::SiteTable& table, const IsRevoked& is_revoked);
    /// Returns HOST:PORT of each site that has no connection to this node.
    [[nodiscard]] std::set<std::string> list_unconnected_sites(
        const engine::SiteTable& table) const;
    [[nodiscard]] bool is_empty() const { return names_.empty() && addresses_.empty(); }

  private:
    [[nodiscard]] std::vector<std::string> all() const;
    void write() const;

    const store::DataDir& dir_;
    std::vector<std::string> names_;
    std::vector<std::string> addresses_;
    std::map<base::WalletId, std::string> sites_;
};

}  // namespace node
