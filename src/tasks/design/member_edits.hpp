// SPDX-License-Identifier: Apache-2.0
// The edits of members.  All throw tables::ImportError.
#pragma once
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

void rename_member(EditedCollection& edited, const Edit& edit);
void add_member(EditedCollection& edited, const Edit& edit);
/// Stored records can lack the member, so it stays optional, and `check exists` demands its value.
void require_value(EditedCollection& edited, const std::string& name);
void allow_empty_value(EditedCollection& edited, const std::string& name);
/// Adds the present and former names of a member to `removed`.
void declare_removed(EditedCollection& edited, const std::string& name);
/// It also leaves the title and the columns of views, and takes its labels and `check exists`
/// along.
void remove_member(EditedCollection& edited, const std::string& name);

}  // namespace design
