// SPDX-License-Identifier: Apache-2.0
// The greatest length of a text.  A longer one suits all records, so it takes one version.  A
// shorter one is a change of type (conversion.hpp).  All throw tables::ImportError.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// Refuses a length that is missing or out of range.
std::size_t require_length(std::optional<std::int64_t> chosen);
/// Returns the type of the column with its new length, without `private`.
std::string write_resized_type(const EditedCollection& edited, const ConvertColumn& change);
void apply_change(EditedCollection& edited, const SetLength& change);

}  // namespace design
