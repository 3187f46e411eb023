// SPDX-License-Identifier: Apache-2.0
// What a node does for certificates by itself, with its own wallet.  It writes the site that it
// serves, and finds out what the issuers must know about the other sites.
#pragma once
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace certificates {

/// The state of one kind of certificate.
struct KindReport {
    std::string collection;  // of the certified records; empty for the transcripts of `university`
    std::string organisation;
    std::vector<std::string> issuer_roles;
    std::int64_t outdated = 0;
    bool is_published = true;  // the ledger says that the site has its last change
};

struct OwnSiteRun {
    std::vector<KindReport> kinds;
    std::vector<base::Json> due_records;  // the actions that record the publication
    bool has_unsigned = false;            // the time for signatures has not sufficed
};

/// A run signs for this long, so that many new certificates delay no withdrawal.
inline constexpr std::chrono::seconds kSigningTime{10};

/// Writes the site with this address.  Throws RefusedError or UsageError if it is not current
/// afterwards.
OwnSiteRun write_own_site(const client::Node& node, jose::Signer& wallet,
                          const std::string& directory, const std::string& address);

/// Reports on the sites with another address.  It leaves out those that the node may not read.
std::vector<KindReport> review_other_sites(const client::Node& node, jose::Signer& wallet,
                                           const std::string& address);

/// Deletes the encrypted certificates, which erasures would not reach.  The lists stay.
void remove_certificate_files(const std::string& directory);

}  // namespace certificates
