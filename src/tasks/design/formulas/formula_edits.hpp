// SPDX-License-Identifier: Apache-2.0
// The edits of formulas, and what other edits mean for them.  They throw tables::ImportError.
#pragma once
#include <string>

#include "base/json.hpp"
#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// Adds a computed column, or changes its formula.  A stored one that becomes derived or gets
/// another type also gets a new name, because records still have its values.
void apply_change(EditedCollection& edited, const SetFormula& change);

/// Renames a column in the derived columns of all collections.
void rename_derived_input(EditedCollection& edited, const std::string& from, const std::string& to);
/// Refuses if a derived column uses this one.
void require_no_derived_use(const EditedCollection& edited, const std::string& name);

/// Returns the formulas as users write them, by `COLLECTION.COLUMN`.  It lacks the stored ones that
/// the notation cannot express.  Requires: the source has no syntax error.
base::Json describe_formulas(const std::string& source, const std::string& language);

}  // namespace design
