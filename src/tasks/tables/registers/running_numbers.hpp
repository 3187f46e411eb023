// SPDX-License-Identifier: Apache-2.0
// Rows for a collection whose key is a running number.  A row with a number means that record.  A
// row without one adds a record each time that it is saved, so no record can show that it was.
#pragma once
#include <cstdint>
#include <string>

#include "client/argument_fields.hpp"
#include "tables/dry_runner.hpp"
#include "tables/import_row.hpp"

namespace tables {

class RunningNumbers {
  public:
    /// The fields must outlive the object.  If they have no running number, it changes no row.
    explicit RunningNumbers(const client::ArgumentFields& fields);

    /// Whether each organisation has its own range.
    [[nodiscard]] bool has_ranges() const { return has_ranges_; }
    /// Makes `forest-12` of `12`, as a list has it that the organisation has kept for itself.
    void add_range(const RowList& rows, const std::string& organisation) const;
    /// Sets `occurrence`, so that the journal can tell identical rows without a number apart.
    void count_occurrences(const RowList& rows) const;
    /// Moves the rows without a number to the end, and gives them the last level.  Once the
    /// contract has given a number, it takes no others than the next one.
    void put_unnumbered_last(RowList& rows) const;
    /// Makes the unsaved rows without a number faulty, because they may be records already.  That
    /// is ruled out if the journal knows that rows of this file have made all `records`.
    void refuse_unnumbered(const RowList& rows, std::int64_t records) const;
    /// Names the records that an earlier run has made of rows without a number.  If one was
    /// deleted, its row becomes faulty, or new with `allows_revert`.
    void follow_saved_rows(const client::Node& node, DryRunner& runner, const RowList& rows,
                           bool allows_revert) const;
    [[nodiscard]] bool is_unnumbered(const ImportRow& row) const;

  private:
    const client::ArgumentField* field_ = nullptr;
    std::string collection_;
    bool has_ranges_ = false;
    std::string prefix_;  // of the pattern, before its first placeholder
};

}  // namespace tables
