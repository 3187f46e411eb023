// SPDX-License-Identifier: Apache-2.0
// Turns the records of contracts/certificates.jot into the files that docs/CERTIFICATES.md lists.
//
// A registrar can put any text into a record.  So the name of a certificate's file is a hash that
// includes the key of its record, and a key is published only if the ledger gives it to the sender.
// A record that differs from its credential is left out.  The withdrawals are written before the
// certificates are read, so that no record, pin or lost role can prevent their publication.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "certificates/issued_credential.hpp"
#include "certificates/site_directory.hpp"
#include "client/records.hpp"

namespace certificates {

class Publication {
  public:
    struct Summary {
        std::int64_t issued = 0;  // includes those that are out of date
        std::int64_t outdated = 0;
        std::int64_t withdrawn = 0;
        std::int64_t last_change = 0;                 // height of the newest record that was used
        std::map<std::string, std::string> left_out;  // reasons by id of the certificate
        std::map<std::string, int> invalid_keys;  // numbers of listed certificates by thumbprint
        std::vector<std::int64_t> false_pins;     // heights
        std::vector<std::string> undelivered;     // if there is one, no file was deleted
    };

    /// `site` is the record of the site.  `wallet` may be null, as for RecordReader.
    Publication(client::CommonOptions common, jose::Signer* wallet, base::Json site,
                SiteDirectory& directory);

    /// Call it once.  Throws RefusedError if the user may not read the private values, or if the
    /// node does not know a withdrawal that the directory has.
    Summary write();

  private:
    /// A name or grade as a certificate shows it.
    struct ShownValue {
        std::string certificate;
        base::Json value;
    };
    using ShownValues = std::map<std::string, std::vector<ShownValue>>;  // by key of the record
    struct SigningKey {
        std::string wallet;
        base::Json jwk;
        bool is_valid = false;  // it is neither replaced nor revoked
    };

    enum class Values { all, only_public };

    void read(const std::string& collection, const client::RecordSelection& selection,
              const std::function<void(client::ListedRecord)>& visit, Values values = Values::all);
    void write_page();
    void write_withdrawals();
    /// Returns false if the key is not one of the sender of the record.
    bool write_key(const base::Json& certificate);
    void add_issued(const client::ListedRecord& record);
    /// Counts the grades that the student had at this time, and that the credential does not show.
    std::int64_t count_omitted_grades(const IssuedCredential& credential, std::int64_t time);
    void list_certificate(const IssuedCredential& credential);
    void find_outdated(const std::string& collection, const std::string& member,
                       const ShownValues& shown);
    void write_lists();

    client::CommonOptions common_;
    std::string url_;  // of the node
    jose::Signer* wallet_;
    base::Json site_;
    SiteDirectory& directory_;
    std::map<std::string, SigningKey> keys_;         // by thumbprint
    std::map<std::string, std::string> issued_;      // hashes of credentials by id
    std::map<std::string, std::int64_t> withdrawn_;  // times by id
    std::set<std::string> trusted_;                  // ids of block 0 and the pins
    jose::Verifier verifier_;
    std::set<std::string> outdated_;
    ShownValues names_;
    ShownValues grades_;
    Summary summary_;
};

}  // namespace certificates
