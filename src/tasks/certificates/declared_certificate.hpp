// SPDX-License-Identifier: Apache-2.0
// The declaration `certificate` of a table, and what such a certificate shows.
// clients/js/src/certificate_kinds.js must find the same values.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "client/node.hpp"
#include "client/records.hpp"
#include "ledger/state.hpp"
#include "registers/register.hpp"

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
    DeclaredCertificate(registers::SharedRegister contract, std::string collection);
    /// Returns those of all contracts, including retired ones.
    static std::vector<DeclaredCertificate> request_all(const client::Node& node);

    [[nodiscard]] const registers::Register& contract() const { return *contract_; }
    [[nodiscard]] const std::string& collection() const { return collection_; }
    [[nodiscard]] std::string issued_collection() const { return collection_ + "_certificates"; }
    [[nodiscard]] const std::string& title() const { return declared_.title; }
    [[nodiscard]] std::string singular() const { return contract_->table(collection_).singular; }
    [[nodiscard]] bool is_owned() const { return contract_->table(collection_).is_owned; }
    [[nodiscard]] const std::vector<std::string>& issuer_roles() const { return declared_.roles; }
    /// `wallet` is an answer of /v1/wallets.  `organisation` is empty unless `is_owned`.
    [[nodiscard]] bool may_sign(const base::Json& wallet, const std::string& organisation) const;
    /// Returns the conditions of `while`.
    [[nodiscard]] registers::Conditions conditions(base::Time now) const;
    /// The collection and the conditions of linked rows are empty unless the certificate has some.
    [[nodiscard]] const std::string& row_collection() const { return rows_.table; }
    [[nodiscard]] registers::Conditions row_conditions(base::Time now) const;
    /// Returns the key of the record that a linked row belongs to.
    [[nodiscard]] std::string find_row_parent(const base::Json& stored) const;
    /// `issued` is the record of a certificate.  It can name members by their former names.
    [[nodiscard]] ShownContent show(const base::Json& issued, const SourceRecords& records) const;
    /// Returns the column whose day the issuer states as the last one, or an empty text.
    [[nodiscard]] std::string find_stated_column() const {
        return declared_.is_until_stated ? declared_.until : "";
    }
    [[nodiscard]] const std::string& last_day_column() const { return declared_.until; }
    /// Whether a certificate agrees with the present day in that column, which can be empty.  One
    /// without a last day does so until the day has passed.
    [[nodiscard]] bool agrees_with_day(const base::Json& issued, const std::string& day,
                                       base::Time now) const;
    /// Returns the tables of which this certificate shows a private column.
    [[nodiscard]] std::set<std::string> list_private_tables(const base::Json& issued) const;
    [[nodiscard]] base::Json current_form(const std::string& collection, base::Json stored) const;

  private:
    /// Returns the conditions as a request has them, with a date in place of `today`.
    [[nodiscard]] registers::Conditions bind_today(const registers::Conditions& where,
                                                   base::Time now) const;
    /// Returns the values of one record, and adds their sources to `content`.
    base::Json show_record(const ledger::RecordKey& own, const std::vector<std::string>& paths,
                           const SourceRecords& records, ShownContent& content) const;

    registers::SharedRegister contract_;
    std::string collection_;
    registers::Certificate declared_;
    registers::Certificate::Rows rows_;
};

}  // namespace certificates
