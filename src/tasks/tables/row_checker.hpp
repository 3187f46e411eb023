// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "tables/columns.hpp"
#include "tables/dry_runner.hpp"

namespace tables {

/// Decides with dry runs whether rows are new, corrected, unchanged or faulty.
class RowChecker {
  public:
    /// Rows that their action refuses are tried with the action `correction`, unless it is empty.
    RowChecker(DryRunner& runner, const ImportColumns& columns, std::string correction)
        : runner_{runner}, columns_{columns}, correction_{std::move(correction)} {}

    /// Checks a part of the rows.
    void check(const RowList& rows);

  private:
    /// Returns the rows that were refused.
    RowList try_action(const RowList& rows, const std::string& name);
    void classify(ImportRow& row, const ActionEffect& effect);
    void find_records_of_refused(RowList rows);
    std::vector<ActionEffect> run(const RowList& rows);
    /// Returns true if the function changes more with each call, as one does that adds to a sum.
    /// Several rows may then write the same record.
    bool is_cumulative(const base::Json& action);

    DryRunner& runner_;
    const ImportColumns& columns_;
    std::string correction_;
    std::optional<bool> is_cumulative_;
};

}  // namespace tables
