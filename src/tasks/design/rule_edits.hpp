// SPDX-License-Identifier: Apache-2.0
// The edits of checks, sign-offs, views, forms and collections.  All throw tables::ImportError.
#pragma once
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// Returns the conditions of a check, a view or a reading right as one expression.
std::string write_comparisons(const EditedCollection& edited, const Edit& edit);

void declare_check(EditedCollection& edited, const Edit& edit);
void delete_check(EditedCollection& edited, const std::string& condition);
void declare_sign_off(EditedCollection& edited, const SignOffChoices& sign_off);
void declare_view(EditedCollection& edited, const Edit& edit);
void set_published_columns(EditedCollection& edited, const Edit& edit);
void delete_view(EditedCollection& edited, const std::string& name);
void declare_form(EditedCollection& edited, const Edit& edit);
/// A new introduction also removes the translations of the old one.
void replace_form(EditedCollection& edited, const Edit& edit);
void delete_form(EditedCollection& edited, const std::string& name);
/// The new collection has a running number.  It follows `model` in its roles, owners and history.
void declare_collection(EditedCollection& model, const Edit& edit);

}  // namespace design
