// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "client/argument_fields.hpp"
#include "csv/table.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Knows which column of a file has which field of an action, and turns rows into actions.
class ImportColumns {
  public:
    /// `maps` are the values of `--map COLUMN=FIELD`.  Other columns are matched by their names.
    /// Throws UsageError if a required field has no column, or if a match is ambiguous.
    ImportColumns(client::ArgumentFields fields, std::vector<std::string> header,
                  const std::vector<std::string>& maps);

    /// The result is faulty if the cells do not fit the schema.
    [[nodiscard]] ImportRow read(const csv::Row& source) const;
    /// Copies the values of public fields without a column from a record into an action, so that a
    /// correction does not remove them.  Also copies an empty text, for which an export has an
    /// empty cell.  Returns false if there are none.
    bool keep_other_values(const base::Json& record, base::Json& action) const;

    [[nodiscard]] const client::ArgumentFields& fields() const { return fields_; }
    /// Returns the path of the field of each column.  It is empty if the column is ignored.
    [[nodiscard]] const std::vector<std::string>& paths() const { return paths_; }

  private:
    /// Returns the index of the column.
    std::size_t apply_map(const std::string& map);
    [[nodiscard]] std::string find_path(const std::string& name) const;
    void check_matches() const;

    client::ArgumentFields fields_;
    client::ArgumentFields erasable_fields_;  // the same, but no private field is required
    std::vector<std::string> header_;
    std::vector<std::string> paths_;
};

}  // namespace tables
