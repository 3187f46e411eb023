// SPDX-License-Identifier: Apache-2.0
// The sheets of a statement.  A verifier writes them again and compares their bytes, so any change
// of them, even of one word, needs a new number of the format.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "sheets/workbook_writer.hpp"
#include "statements/cells.hpp"
#include "statements/findings.hpp"
#include "statements/replay.hpp"

namespace statements {

class Workbook {
  public:
    Workbook(sheets::PartSink& sink, const Wording& words) : writer_{sink}, words_{words} {}

    /// The changes of each trail have a sheet.
    void begin_changes(const CellWriter& cells);
    void add_change(const CellWriter& cells, const Change& change);
    void end_changes() { writer_.end_sheet(); }

    void add_rows(const CellWriter& cells, const Rows& rows, const std::vector<Total>& totals,
                  bool are_foreign = false);
    /// Adds the sheet that the user sees first.
    void finish(const Findings& findings);

  private:
    void begin_sheet(sheets::SheetPlan plan);
    void add_row(base::Json::Array cells);

    sheets::WorkbookWriter writer_;
    const Wording& words_;
};

}  // namespace statements
