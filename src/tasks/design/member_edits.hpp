// SPDX-License-Identifier: Apache-2.0
// The edits of columns.  All throw tables::ImportError.
#pragma once
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

void apply_change(EditedCollection& edited, const RenameColumn& change);
void apply_change(EditedCollection& edited, const AddColumn& change);
/// Stored records can lack a newly required column, so it stays optional, and `check exists`
/// demands its value.
void apply_change(EditedCollection& edited, const SetRequired& change);
/// Adds the present and former names of a member to `removed`.
void declare_removed(EditedCollection& edited, const std::string& name);
/// The column also leaves the title and the columns of views, and takes its labels and `check
/// exists` along.
void apply_change(EditedCollection& edited, const RemoveColumn& change);

}  // namespace design
