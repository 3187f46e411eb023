// SPDX-License-Identifier: Apache-2.0
// Changes the type of a member.  Stored records cannot get another type, so this takes two
// versions:
//
// 1. A new member takes the label, the place, the title, the views and the checks of the old one.
//    The old one gets `replaced by`, so nobody can give it another value.
// 2. The page converts the records.  The description tells any browser what is left to do.
// 3. RemoveColumn takes the old member away.
#pragma once
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/clock.hpp"
#include "design/columns/column_survey.hpp"
#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// Returns the source for the first step.  Throws tables::ImportError, also if the last step would
/// not compile.
std::string begin_conversion(EditedCollection& edited, const ConvertColumn& change);
/// Returns what follows `check exists(NEW)` until the old member is removed.  It accepts a record
/// that is not converted yet, because not all who may change the record may convert it.
/// `tells_by_member` says that exactly such records have the old member.  Otherwise the check
/// holds only for new records.
std::string write_unconverted_case(const std::string& old, bool tells_by_member);

struct CellRemark {
    std::size_t index = 0;
    tables::Remark remark;
    bool is_fault = false;  // otherwise it is a warning
};

struct CheckedCells {
    std::vector<tables::Question> questions;
    std::vector<CellRemark> remarks;  // none while a question is open
};

/// Reads texts as an import into a member with this name and schema would, which need not exist
/// yet.  Throws client::RefusedError if the schema is invalid.
CheckedCells check_cells(const std::string& name, const base::Json& schema,
                         std::span<const std::string> cells, const Spellings& spellings,
                         const client::Clock& clock);
/// Adds a fault for each cell whose text another one has too.
void report_duplicates(std::span<const std::string> cells, CheckedCells& checked);

}  // namespace design
