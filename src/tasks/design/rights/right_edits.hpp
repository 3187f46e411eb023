// SPDX-License-Identifier: Apache-2.0
// The edits of rights and steps, and what the edits of a member do to them.  A right that loses its
// last column or role is removed, because an empty list means all.  All throw tables::ImportError.
#pragma once
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// A reading right adds to the others.  A writing right replaces that of the same roles.  It keeps
/// the condition and the need for a reason or an own key, which a new role gets from the others.
/// `limit` keeps the updates and steps of a role to its reading condition.  No role inherits that.
/// Taking a right without roles removes the one that everyone has.
void apply_change(EditedCollection& edited, const SetRight& change);

/// Adds the step between two states, or replaces it.
void apply_change(EditedCollection& edited, const SetStep& change);
void apply_change(EditedCollection& edited, const RemoveStep& change);

/// Changes the lists of columns.  `rename_uses` changes the conditions.
void rename_in_rights(EditedCollection& edited, const std::string& from, const std::string& to);
/// Gives the rights of a member to its successor.  Refuses unless a right lets somebody convert
/// every record.
void convert_in_rights(EditedCollection& edited, const std::string& old, const Member& next);
void remove_from_rights(EditedCollection& edited, const std::string& member);
/// Refuses if records get this choice by a step, or as their first state.
void require_no_step_to(const EditedCollection& edited, const std::string& member,
                        const std::string& choice);

}  // namespace design
