// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// The member of `rights` with the `read` rights that search, that open only present values, or
/// that open certificates.  Stored descriptions have them apart from `read`, so the name is frozen.
inline constexpr const char* kNarrowReads = "narrow_read";

/// Returns the member `rights` of a collection, which registers/rights.hpp reads.  It has no
/// members if the generated actions say everything.  Requires: the declaration is valid.
base::Json describe_rights(const Collection& collection, const File& file);

/// Returns the same for the collection of the issued certificates.
base::Json describe_certificate_rights(const Certificate& certificate, const File& file);

/// Returns the condition in the form that a view has.  The searches follow the comparisons.
std::expected<base::Json::Array, Diagnostic> describe_where(const ReadRight& right,
                                                            const Collection& collection,
                                                            const File& file);
/// Returns an empty list if a view could not have the condition.
base::Json::Array describe_where(const Right& right, const Collection& collection,
                                 const File& file);

}  // namespace lang
