// SPDX-License-Identifier: Apache-2.0
// A table shows a reference as the title of its record, so people search for that title.
#pragma once
#include <string>

#include "read_model/linked/linked_tables.hpp"
#include "text/search.hpp"

namespace read_model {

/// Returns the records of the collection that refer to one whose title has the term, directly or
/// through one other record.  Only the parts of a title that the caller may read count.  Throws as
/// the functions of CellReader do.
RecordIds find_by_titles(LinkedTables& tables, const std::string& collection,
                         const text::SearchTerm& term, bool is_whole);

/// Returns the records whose references show a title that the caller cannot read wholly.  If there
/// are many such titles, it returns all records.
RecordIds list_with_unsearched_titles(LinkedTables& tables, const std::string& collection);

}  // namespace read_model
