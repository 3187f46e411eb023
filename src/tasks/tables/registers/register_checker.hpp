// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "client/node.hpp"
#include "tables/columns.hpp"
#include "tables/dry_runner.hpp"

namespace tables {

/// Does the work of RowChecker for a generated `create` or `update`.  The description says which
/// record a row means, so it compares first, and needs a dry run only for what would change.
class RegisterChecker {
  public:
    /// `node` is that of the runner.
    RegisterChecker(DryRunner& runner, const ImportColumns& columns, const client::Node& node);

    /// Checks a part of the rows.  Requires: they are sorted by level.
    void check(const RowList& rows);

  private:
    void try_rows(const RowList& rows);
    void check_new(ImportRow& row) const;
    void compare(ImportRow& row, const base::Json& current) const;
    /// Finds the cell that the text is about.
    void warn_of_emptied_cells(ImportRow& row, const base::Json& current) const;
    void refuse(ImportRow& row, const std::string& why) const;

    DryRunner& runner_;
    const ImportColumns& columns_;
    client::ArgumentFields update_;  // those of `create` if the collection has no `update`
};

}  // namespace tables
