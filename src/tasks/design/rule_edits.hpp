// SPDX-License-Identifier: Apache-2.0
// The edits of checks, sign-offs, views, forms and collections.  All throw tables::ImportError.
#pragma once
#include <cstdint>
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// A check cannot read a private column.  A view cannot compare one with a text that may be secret.
enum class ConditionUse : std::uint8_t { check, view, other };

/// Returns the conditions as one expression.  Each value is a text, or a list of texts for `in`.
std::string write_conditions(const EditedCollection& edited, const registers::Conditions& where,
                             ConditionUse use);

void apply_change(EditedCollection& edited, const AddCheck& change);
void apply_change(EditedCollection& edited, const RemoveCheck& change);
void apply_change(EditedCollection& edited, const AddSignOff& change);
void apply_change(EditedCollection& edited, const AddView& change);
void apply_change(EditedCollection& edited, const PublishView& change);
void apply_change(EditedCollection& edited, const RemoveView& change);
/// A new introduction also removes the translations of the old one.
void apply_change(EditedCollection& edited, const SetForm& change);
void apply_change(EditedCollection& edited, const RemoveForm& change);
/// Returns the changed source.
std::string add_table(EditedCollection& model, const AddTable& change);

}  // namespace design
