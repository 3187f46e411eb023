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
void add_choices(EditedCollection& edited, const Member& member);
void label_choice(EditedCollection& edited, const Edit& edit);
void set_choice_colour(EditedCollection& edited, const Edit& edit);
void withdraw_choice(EditedCollection& edited, const Edit& edit);
/// With steps, a new record has the default, or else the first choice.  This sets that one.
void make_first_choice(EditedCollection& edited, const Edit& edit);
void require_stored_choice(const EditedCollection& edited, const std::string& member,
                           const std::string& choice);

/// Returns ` retired "a", "b"`, or nothing.
std::string write_retired(const std::vector<lang::Token>& choices);

}  // namespace design
