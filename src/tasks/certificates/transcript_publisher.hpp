// SPDX-License-Identifier: Apache-2.0
// Publishes the records of contracts/certificates.jot, whose credentials the registrars have
// signed.
//
// A registrar can put any text into a record.  So a key is published only if the ledger gives it to
// the sender, and a record that differs from its credential is left out.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "certificates/issued_credential.hpp"
#include "certificates/publication.hpp"
#include "client/node.hpp"

namespace certificates {

class TranscriptPublisher {
  public:
    TranscriptPublisher(Publication& publication, const Site& site);

    void read_withdrawals();
    void publish();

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

    /// Returns false if the key is not one of the sender of the record.
    bool write_key(const base::Json& certificate);
    void add_issued(const client::ListedRecord& record);
    /// Counts the grades that the student had at this time, and that the credential does not show.
    std::int64_t count_omitted_grades(const IssuedCredential& credential, std::int64_t time);
    void list_certificate(const IssuedCredential& credential);
    void find_outdated(const std::string& collection, const std::string& member,
                       const ShownValues& shown);

    Publication& publication_;
    const Site& site_;
    client::Node node_;
    std::map<std::string, SigningKey> keys_;  // by thumbprint
    jose::Verifier verifier_;
    ShownValues names_;
    ShownValues grades_;
};

}  // namespace certificates
