// SPDX-License-Identifier: Apache-2.0
// Finds the sites that the ledger describes.  Each kind of certificate has one for each issuer, and
// those with the same address share a directory.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "certificates/declared_certificate.hpp"
#include "certificates/site_directory.hpp"
#include "client/node.hpp"
#include "ledger/state.hpp"

namespace certificates {

struct Site {
    ledger::RecordKey key;
    base::Json record;
    std::string logo;                                  // a data URL, or empty
    std::string record_action;                         // records a publication
    std::string organisation = {};                     // the issuer, if the collection is owned
    std::optional<DeclaredCertificate> declared = {};  // the site of transcripts has none

    [[nodiscard]] std::string address() const;
    /// Returns the block up to which the ledger calls the site complete, or 0.
    [[nodiscard]] std::int64_t published_height() const;
    [[nodiscard]] bool is_retired() const { return declared && declared->contract().is_retired; }
};

/// Returns an empty text if the wallet is null or belongs to none.
std::string find_organisation(const client::Node& node, const jose::Signer* wallet);

/// Returns the sites of the network and those of the organisation, which may be empty.
std::vector<Site> list_sites(const client::Node& node,
                             const std::vector<DeclaredCertificate>& declared,
                             const std::string& organisation);
/// Does the same, but throws RefusedError if there is none.
std::vector<Site> find_sites(const client::Node& node,
                             const std::vector<DeclaredCertificate>& declared,
                             const std::string& organisation);

/// Keeps the sites with this address.  If it is empty, and they have several, the directory must
/// have one of them already.  Throws UsageError, also if the directory is another organisation's.
std::vector<Site> choose_sites(std::vector<Site> sites, std::string address,
                               const SiteDirectory& directory);

}  // namespace certificates
