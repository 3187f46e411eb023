// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>

#include "lang/syntax.hpp"
#include "workbench/private_values.hpp"

namespace workbench {

/// Computes an expression of a test.  Tests can use literals, constants, records and their members,
/// `wallet("alice")`, `exists(…)`, comparisons, `&&`, `||`, `!`, `+` and `-`.  Private values are
/// plain.
std::expected<base::Json, lang::Diagnostic> evaluate(const lang::Expr& expr, const lang::File& file,
                                                     const Records& records,
                                                     const PrivateValues& values);

/// Returns the key of the record that an expression `COLLECTION[KEY]` names.
std::expected<contract::RecordKey, lang::Diagnostic> record_key(const lang::Expr& expr,
                                                                const lang::File& file,
                                                                const Records& records,
                                                                const PrivateValues& values);

}  // namespace workbench
