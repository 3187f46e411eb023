// SPDX-License-Identifier: Apache-2.0
// The derived columns that a certificate with linked rows shows.  No proof has their results, so
// its verifier computes them.  This restates their formulas as trees that use only shown values,
// for clients/js/src/shown_formulas.js.  docs/SPEC.md, "Linked rows", has the format.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Returns `rows.formulas` for `described`, which is the rest of the certificate's description.
/// Throws Diagnostic if one of these derived columns needs more than the certificate shows.
std::string write_shown_formulas(const std::vector<Token>& columns, const Collection& certified,
                                 const base::Json& described, const File& file);

}  // namespace lang
