// SPDX-License-Identifier: Apache-2.0
// Compares the issued certificates of a contract with the present records.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "certificates/declared_certificate.hpp"
#include "certificates/site_reader.hpp"
#include "certificates/sites.hpp"

namespace certificates {

/// Selects the certificates of the site's issuer, in this state if it is not empty.
client::RecordSelection select_certificates(const Site& site, const std::string& state = {});

class CertificateReview {
  public:
    struct Result {
        ShownContent content;
        bool is_outdated = false;
        bool lacks_own_values = false;  // so it is not known what it shows
        bool lacks_last_day = false;    // this wallet or this node cannot read the column
        std::int64_t last_change = 0;   // the height of the newest record that it uses
    };

    /// Reads all records that these certificates use.  Requires: the site is a declared one.
    CertificateReview(SiteReader reader, const Site& site,
                      const std::vector<client::ListedRecord>& issued);

    [[nodiscard]] Result review(const client::ListedRecord& issued) const;
    [[nodiscard]] const SourceRecords& records() const { return records_; }

  private:
    void read_sources(const std::vector<client::ListedRecord>& issued);
    void read_row_parents(const std::vector<client::ListedRecord>& issued);
    /// Returns whether each linked row is named once, belongs to the record and meets `where`.
    [[nodiscard]] bool has_valid_rows(const base::Json& issued) const;
    void review_last_day(const base::Json& issued, Result& result) const;

    SiteReader reader_;
    const Site& site_;
    const DeclaredCertificate& declared_;
    SourceRecords records_;
    std::set<std::string> certifiable_;  // keys of the issuer's records that meet `while`
    std::map<ledger::RecordKey, std::string> row_parents_;  // of the rows that meet `where`
};

}  // namespace certificates
