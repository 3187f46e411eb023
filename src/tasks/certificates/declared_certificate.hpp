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
    /// file has only `name` and `sha256`.  Linked rows are a list of such objects, under the name
    /// of their collection.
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

/// Returns the linked rows that the record of a certificate names.
std::vector<ledger::RecordKey> list_linked_rows(const base::Json& issued);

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
    /// These two are empty unless it shows linked rows.
    [[nodiscard]] std::string row_collection() const;
    [[nodiscard]] std::vector<client::RecordSelection::Condition> row_conditions(
        base::Time now) const;
    /// Returns the key of the record that a linked row belongs to.
    [[nodiscard]] std::string find_row_parent(const base::Json& stored) const;
    /// `issued` is the record of a certificate.  It can name members by their former names.
    [[nodiscard]] ShownContent show(const base::Json& issued, const SourceRecords& records) const;
    [[nodiscard]] base::Json current_form(const std::string& collection, base::Json stored) const;

  private:
    [[nodiscard]] std::vector<client::RecordSelection::Condition> read_conditions(
        const base::Json& described, base::Time now) const;
    /// Returns the values of one record, and adds their sources to `content`.
    base::Json show_record(const ledger::RecordKey& own, const std::vector<std::string>& paths,
                           const SourceRecords& records, ShownContent& content) const;
    [[nodiscard]] const registers::Table& describe(const std::string& collection) const;
    [[nodiscard]] const base::Json& declared(std::string_view member) const;

    base::Json contract_;
    std::string collection_;
    std::map<std::string, registers::Table> descriptions_;
};

}  // namespace certificates
