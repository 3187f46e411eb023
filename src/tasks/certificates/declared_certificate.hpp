// SPDX-License-Identifier: Apache-2.0
// The declaration `certificate` in the description of a contract, and what such a certificate
// shows. The description can be any JSON.  clients/js/src/certificate_kinds.js must find the same
// values.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "client/node.hpp"
#include "client/records.hpp"
#include "ledger/state.hpp"
#include "registers/table.hpp"

namespace certificates {

using SourceRecords = std::map<ledger::RecordKey, client::ListedRecord>;

struct ShownContent {
    /// By the paths in `members` of the certificate's record.  Empty members are left out, and a
    /// file has only `name` and `sha256`.
    base::Json values = base::Json::object();
    /// The records that the values come from, whether they exist or not, each with the digests
    /// that the proof discloses.  That of a private file is never among them: it has the key.
    std::map<ledger::RecordKey, std::set<std::string>> sources = {};

    /// The member `shows` of the certificate's record.
    [[nodiscard]] std::string hash() const;
    /// Returns false if a value differs from its hash in `signed` of the certificate's record.
    [[nodiscard]] bool is_as_signed(const base::Json& issued) const;
};

/// Returns whether a stored record contains the key of a file, as it can in a closed network.
bool has_file_key(const base::Json& stored);

class DeclaredCertificate {
  public:
    /// `contract` is an item of /v1/contracts, or the record of the contract.
    DeclaredCertificate(base::Json contract, std::string collection);
    /// Returns those of all contracts, including retired ones.
    static std::vector<DeclaredCertificate> request_all(const client::Node& node);

    [[nodiscard]] const base::Json& contract() const { return contract_; }
    [[nodiscard]] const std::string& collection() const { return collection_; }
    [[nodiscard]] std::string issued_collection() const { return collection_ + "_certificates"; }
    [[nodiscard]] std::string title() const;
    [[nodiscard]] std::string singular() const { return describe(collection_).singular; }
    [[nodiscard]] bool is_owned() const { return describe(collection_).is_owned; }
    /// `wallet` is an answer of /v1/wallets.  `organisation` is empty unless `is_owned`.
    [[nodiscard]] bool may_sign(const base::Json& wallet, const std::string& organisation) const;
    /// Returns the conditions of `while`.
    [[nodiscard]] std::vector<client::RecordSelection::Condition> conditions(base::Time now) const;
    /// `issued` is the record of a certificate.  It can name members by their former names.
    [[nodiscard]] ShownContent show(const base::Json& issued, const SourceRecords& records) const;
    [[nodiscard]] base::Json current_form(const std::string& collection, base::Json stored) const;

  private:
    [[nodiscard]] const registers::Table& describe(const std::string& collection) const;
    [[nodiscard]] const base::Json& declared(std::string_view member) const;

    base::Json contract_;
    std::string collection_;
    std::map<std::string, registers::Table> descriptions_;
};

}  // namespace certificates
