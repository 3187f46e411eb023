// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/sites/site_table.hpp"
#include "node/peers/origin_choice.hpp"
#include "store/data_dir.hpp"

namespace node {

/// `peers.json`: up to 32 addresses (HOST:PORT) to which the node connects after the next start.
///
/// Anyone can connect again and again, and name another port each time.  So only peers that have
/// proved a wallet replace other addresses.  They are last in the file.
///
/// The file begins with up to 8 further addresses that have host names.  Only the operator supplies
/// names, and up to 8 origins for tunnels, so no peer can add or replace one.
///
/// It ends with an object for each *site*: the address and the origin that a member has announced
/// in its last note. With those, a node finds the others although they have moved and the node of
/// its link is gone. A member chooses that address freely, so the caller must check where it leads.
/// The object of a witness that is not at work says since when.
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
    /// Adds those of the addresses that have host names or are origins.  They replace the oldest.
    void add_names(const std::vector<std::string>& addresses);
    void update_sites(const engine::SiteTable& table, const IsRevoked& is_revoked);
    /// Returns HOST:PORT of each site that is not among these wallets.
    [[nodiscard]] std::set<std::string> list_sites_except(
        const std::set<base::WalletId>& connected) const;
    [[nodiscard]] OriginChoice::Origins list_origins() const;
    /// See engine::SiteReports::absences.
    [[nodiscard]] std::map<base::WalletId, base::Time> list_absences() const;
    /// Returns true if it has no address and no origin.
    [[nodiscard]] bool is_empty() const;

  private:
    struct Site {
        std::string address;
        std::string origin;
        std::int64_t absent_since = 0;  // 0: it was at work
        bool operator==(const Site&) const = default;
    };

    void add_site(const base::WalletId& wallet, Site site);
    [[nodiscard]] std::vector<std::string> all() const;
    void write() const;

    const store::DataDir& dir_;
    std::vector<std::string> names_;
    std::vector<std::string> addresses_;
    std::vector<std::string> origins_;
    std::map<base::WalletId, Site> sites_;
};

}  // namespace node
