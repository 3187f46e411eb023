// SPDX-License-Identifier: Apache-2.0
// The edits of a list of choices.  Records and their histories keep the stored text of a choice, so
// no edit changes or removes that.  All throw tables::ImportError.
#pragma once
#include <string>
#include <vector>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// A retired choice is offered again.
void apply_change(EditedCollection& edited, const AddChoices& change);
void apply_change(EditedCollection& edited, const RenameChoice& change);
void apply_change(EditedCollection& edited, const ColourChoice& change);
void apply_change(EditedCollection& edited, const RetireChoice& change);
/// A group is a label, as a colour is.
void apply_change(EditedCollection& edited, const SetGroup& change);
void apply_change(EditedCollection& edited, const RenameTable& change);
/// With steps, a new record has the default, or else the first choice.  This sets that one.
void apply_change(EditedCollection& edited, const SetFirstState& change);
void require_stored_choice(const EditedCollection& edited, const std::string& member,
                           const std::string& choice);

/// Returns ` retired "a", "b"`, or nothing.
std::string write_retired(const std::vector<lang::Token>& choices);

}  // namespace design
