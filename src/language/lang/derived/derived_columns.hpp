// SPDX-License-Identifier: Apache-2.0
// Derived columns in a source: `derived balance = amount - sum(payments.amount by invoice);`.
// They generate no code, and are no part of the type of a record.  Only the description has them.
#pragma once
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/derived/tables.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Checks the derived columns, and completes their declarations.  Returns the columns of the
/// contract's own declared collections.  Requires: the collections have their types.
FormulaTables resolve_derived_columns(File& file, std::vector<Diagnostic>& diagnostics);

/// Returns null if the collection has no such derived column.
const DerivedDeclaration* find_derived(const Collection& collection, std::string_view name);
/// Returns the type of the records with the derived columns, which views and labels can name.
Type make_shown_type(const Collection& collection);
/// Rewrites the errors about unknown names that are derived columns.
void explain_derived_uses(const File& file, std::vector<Diagnostic>& diagnostics);

base::Json make_result_schema(TermType type);
/// Returns the member `derived` of the description of a declared collection.
base::Json::Array describe_derived_columns(const Collection& collection, std::string_view source);

}  // namespace lang
