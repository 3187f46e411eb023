// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <future>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "tables/columns.hpp"
#include "tables/dry_runner.hpp"
#include "tables/registers/correction.hpp"

namespace tables {

/// Does the work of RowChecker for a generated `create` or `update`.  The description says which
/// record a row means, so it compares first, and needs a dry run only for what would change.
class RegisterChecker {
  public:
    struct Settings {
        std::set<std::string> readers;  // see client::omit_repeated_values
        bool allows_revert = false;     // the file wins each conflict
        bool has_marks = false;         // see sheets::Sheet
    };
    /// `node` is that of the runner.
    RegisterChecker(DryRunner& runner, const ImportColumns& columns, const client::Node& node,
                    Settings settings);

    /// Checks a part of the rows, while the node reads the records of the next one.  Requires: the
    /// rows are sorted by level, and the next call has the rows `next`.
    void check(const RowList& rows, const RowList& next);

  private:
    using Records = std::map<std::string, client::ListedRecord>;

    [[nodiscard]] std::vector<std::string> list_keys(const RowList& rows) const;
    Records read_records(const std::vector<std::string>& keys);
    void try_rows(const RowList& rows, const Records& records);
    void warn_of_lost_sign_offs(ImportRow& row, const base::Json& before,
                                const base::Json& after) const;
    void check_new(ImportRow& row) const;
    void compare(ImportRow& row, const client::ListedRecord& record) const;
    /// Returns nothing if it has made the row faulty.
    std::optional<Correction> correct(ImportRow& row, const client::ListedRecord& record,
                                      const base::Json& current) const;
    [[nodiscard]] std::set<std::string> list_emptied(const ImportRow& row,
                                                     const base::Json& current) const;
    /// Finds the cell that the text is about.
    void refuse(ImportRow& row, const std::string& why) const;

    DryRunner& runner_;
    const ImportColumns& columns_;
    client::ArgumentFields update_;  // those of `create` if the collection has no `update`
    Settings settings_;
    std::set<std::string> paths_;          // of the fields that have a column
    const registers::Table& description_;  // the runner keeps it
    bool reads_ahead_;

    mutable client::RecordReader history_reader_;

    // Only `read_records` uses these two, in one thread at a time.
    client::RecordReader& reader_;
    bool has_earlier_versions_ = true;  // the node can add them to a list

    std::future<Records> next_records_;  // comes last, because its thread uses the other members
};

}  // namespace tables
