// SPDX-License-Identifier: Apache-2.0
// Publishes the certificates that a contract declares.  The ledger says which ones are issued, and
// has the hash of what each shows.  This signs their credentials and their status list.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "certificates/certificate_review.hpp"
#include "certificates/publication.hpp"

namespace certificates {

/// Publishes the key of the wallet, and those of earlier runs that may still sign.  Returns their
/// thumbprints.  Throws RefusedError if the wallet may not sign for one of the declared sites.
std::set<std::string> write_signer_keys(const Publication& publication,
                                        const std::vector<Site>& sites);

class RecordPublisher {
  public:
    RecordPublisher(Publication& publication, const Site& site);

    void read_withdrawals();
    /// Before `publish`, the same certificates are out of date as in the last run.
    void write_status_list();
    /// `signers` is the result of `write_signer_keys`.
    void publish(const std::set<std::string>& signers);

  private:
    void require_own_node() const;
    void add_issued(const client::ListedRecord& issued, const CertificateReview& review,
                    const std::set<std::string>& signers);
    /// Returns false if it has postponed the certificate, or left it out.
    bool write_credential(const client::ListedRecord& issued, const ShownContent& content,
                          const SourceRecords& records, const std::set<std::string>& signers);
    bool leave_out(const std::string& id, const char* reason);

    Publication& publication_;
    const Site& site_;
    const DeclaredCertificate& declared_;
    std::map<std::string, std::int64_t> indexes_;  // in the status list, by id
    UnknownCertificates::Statuses reserved_;
    bool is_published_ = false;
};

}  // namespace certificates
