// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "programs/jotchain/open_badge.hpp"
#include "programs/jotchain/proofs.hpp"
#include "programs/jotchain/sign_in.hpp"

namespace programs {

/// A certificate that a page has requested from `jotchain login --browser`.
///
/// The page only names records.  It supplies no text to sign.  The constructor reads all values
/// once, so that neither the page nor the node can change them between `show` and `sign`.
class CertificateDraft {
  public:
    /// `request` has `student`, and optionally `courses` and `replaces`.  Signs nothing.  Throws
    /// RefusedError if the request is not valid or a record is not final.
    CertificateDraft(const base::Json& request, std::string origin, const Credential& reader,
                     const jose::PublicKey& key);

    [[nodiscard]] const std::string& id() const { return badge_.id; }
    /// Prints what the credential will say, and the question.
    void show() const;
    /// Returns the actions of the transactions that store the signed credential, in their order.
    /// Throws RefusedError without signing the credential if the proof is not valid.
    std::vector<base::Json::Array> sign(jose::Signer& signer);

  private:
    void read_replaced(const std::string& id);
    void read_student(const Credential& reader);
    void read_grades(const Credential& reader, const base::Json* courses);
    void read_issuer(const jose::PublicKey& key);
    void read_proof();
    /// Adds a record to the proof.  Its final version must have these members.
    void expect(const ledger::RecordKey& key, base::Json members);
    /// Adds the disclosure of a private text in an answer to the proof, and returns the text.
    std::string disclose(const base::Json& answer, const base::Json& sealed);
    [[nodiscard]] base::Json write_record(const std::string& credential,
                                          const SignedProof& proof) const;

    std::string origin_;
    std::string student_;   // id
    std::string replaces_;  // id of a certificate, or empty
    OpenBadge badge_;
    ProofSubject subject_;
    base::Json::Array expected_;  // for each record of `subject_`
    std::optional<ledger::Checkpoint> pin_;
    base::Json proof_;
    std::vector<contract::Disclosure> disclosures_;
};

}  // namespace programs
