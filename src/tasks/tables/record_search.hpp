// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/records.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Finds the records that already have the values of rows.  A contract usually refuses such a row,
/// and then the dry run names no record.
class RecordSearch {
  public:
    RecordSearch(client::RecordReader& reader, const RowList& rows);

    /// Marks each row that has a record as unchanged.  A faulty row also needs evidence that
    /// `action` creates records of this collection.  Otherwise a refused `delete_course` would
    /// count as done because the course exists.  If the record has a counter or a flag that is not
    /// in the row, this can be the reason for the refusal, as with a vote on a closed proposal.
    /// Then `wallet` must have made the record's last change, with `action`.
    void mark_unchanged(const std::string& action, const std::string& wallet);

  private:
    using Candidates = std::multimap<std::string, ImportRow*, std::less<>>;

    /// Returns the values of `members_`.
    [[nodiscard]] client::RecordSelection::Filters make_filters(const base::Json& values) const;
    void read_matches(const client::RecordSelection& selection);
    void compare(const client::ListedRecord& record, ImportRow& row);
    bool is_last_changed_by(const std::string& key, const std::string& action,
                            const std::string& wallet);
    bool is_created_by(const std::string& action);

    client::RecordReader& reader_;
    std::vector<std::string> members_;  // the public texts and numbers that all rows have
    /// By the values of `members_`, and then by a value that only the key can have, or by "".  So a
    /// record is compared with few rows, even if thousands have the same public members.
    std::map<client::RecordSelection::Filters, Candidates> rows_;
    std::map<ImportRow*, std::string> keys_;  // of the records that were found
    std::set<std::string> keys_with_state_;   // of those with such a counter or flag
};

}  // namespace tables
