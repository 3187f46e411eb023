// SPDX-License-Identifier: Apache-2.0
// The greatest length of a text.  A longer one suits all records, so it takes one version.  A
// shorter one is a change of type (conversion.hpp).  All throw tables::ImportError.
#pragma once
#include <cstddef>
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// Returns `edit.characters`.
std::size_t require_length(const Edit& edit);
/// Returns the type of the member with the length of the edit, without `private`.
std::string write_resized_type(const EditedCollection& edited, const Edit& edit);
void lengthen_text(EditedCollection& edited, const Edit& edit);

}  // namespace design
