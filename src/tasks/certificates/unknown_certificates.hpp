// SPDX-License-Identifier: Apache-2.0
// The certificates that a site has published, but that the node does not know, because it is behind
// or was restored.  The site keeps them, and notes in `unknown.json` what belongs to them.
//
// Only the lost record says which file and which index of a status list a certificate has.  So the
// run that first misses one keeps each file that no record claims, and reserves the indexes after
// the last one that both sides know.  A restored ledger gives these indexes again, and a new
// certificate with one of them would make a withdrawn one valid.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "certificates/site_directory.hpp"
#include "certificates/status_list.hpp"
#include "client/node.hpp"

namespace certificates {

class UnknownCertificates {
  public:
    using Statuses = std::map<std::int64_t, TokenStatus>;

    /// Requires: this run has not changed the directory yet.
    UnknownCertificates(const client::Node& node, SiteDirectory& directory);

    /// The hashes in `issued-D.json` of those that are not withdrawn, by id.
    [[nodiscard]] const std::map<std::string, std::string>& listed() const { return listed_; }
    /// Makes all reserved indexes invalid.  Throws UsageError unless the certificate is unknown.
    void withdraw(const std::string& id);
    /// Returns the reserved indexes of a status list.  `indexes` has those of the ledger, by id.
    Statuses reserve_indexes(const std::string& list,
                             const std::map<std::string, std::int64_t>& indexes);
    /// Notes that a file belongs to a certificate of the ledger.
    void claim_file(const std::string& name);
    [[nodiscard]] bool may_need_file(const std::string& name) const;
    /// Call it before a list of the site changes, and again at the end.
    void save();

  private:
    void load();

    SiteDirectory& directory_;
    std::set<std::string> ids_;  // also those that are withdrawn
    std::map<std::string, std::string> listed_;
    std::set<std::string> files_;  // hashes of their names, which only a link may reveal
    std::map<std::string, Statuses> reserved_;  // by the name of the list
    // The ids that the last run has left:
    std::set<std::string> listed_before_;
    std::set<std::string> withdrawn_before_;
    std::set<std::string> unknown_before_;
    bool withdraws_ = false;
};

}  // namespace certificates
