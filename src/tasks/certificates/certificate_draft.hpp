// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "certificates/open_badge.hpp"
#include "client/node.hpp"
#include "client/proofs.hpp"
#include "client/sign_in.hpp"

namespace certificates {

/// A certificate that a page has requested from `jotchain login --browser`.
///
/// The page only names records.  It supplies no text to sign.  The constructor reads all values
/// once, so that neither the page nor the node can change them between `describe` and `sign`.
class CertificateDraft {
  public:
    /// `request` has `student`, and optionally `courses` and `replaces`.  Signs nothing.  Throws
    /// RefusedError if the request is not valid or a record is not final.
    CertificateDraft(const base::Json& request, client::Node node, const client::Credential& reader,
                     const jose::PublicKey& key);

    [[nodiscard]] const std::string& id() const { return badge_.id; }
    /// Returns the names and the quoted values of what the credential will say.
    [[nodiscard]] std::vector<std::pair<std::string, std::string>> describe() const;
    /// Returns what the user must answer with yes.
    [[nodiscard]] std::string question() const;
    /// Returns the actions of the transactions that store the signed credential, in their order.
    /// Throws RefusedError without signing the credential if the proof is not valid.
    std::vector<base::Json::Array> sign(jose::Signer& signer);

  private:
    void read_replaced(const std::string& id);
    void read_student(const client::Credential& reader);
    void read_grades(const client::Credential& reader, const base::Json* courses);
    void read_issuer(const jose::PublicKey& key);
    void read_proof();
    /// Adds a record to the proof.  Its final version must have these members.
    void expect(const ledger::RecordKey& key, base::Json members);
    /// Adds the disclosure of a private text in an answer to the proof, and returns the text.
    std::string disclose(const base::Json& answer, const base::Json& sealed);
    [[nodiscard]] base::Json write_record(const std::string& credential,
                                          const client::SignedProof& proof) const;

    client::Node node_;
    std::string student_;   // id
    std::string replaces_;  // id of a certificate, or empty
    OpenBadge badge_;
    client::ProofSubject subject_;
    base::Json::Array expected_;  // for each record of `subject_`
    std::optional<ledger::Checkpoint> pin_;
    base::Json proof_;
    std::vector<contract::Disclosure> disclosures_;
};

}  // namespace certificates
