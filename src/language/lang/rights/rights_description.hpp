// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Returns the member `rights` of a collection, which registers/rights.hpp reads.  It has no
/// members if the generated actions say everything.  Requires: the declaration is valid.
base::Json describe_rights(const Collection& collection, const File& file);

/// Returns the condition in the form that a view has.
std::expected<base::Json::Array, Diagnostic> describe_where(const ReadRight& right,
                                                            const Collection& collection,
                                                            const File& file);
/// Returns an empty list if a view could not have the condition.
base::Json::Array describe_where(const Right& right, const Collection& collection,
                                 const File& file);

}  // namespace lang
