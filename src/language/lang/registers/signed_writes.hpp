// SPDX-License-Identifier: Apache-2.0
// Generates the function through which all writes of a collection with sign-offs pass, from
// generation 4 on.
//
// An *edit* changes a member that people enter, and makes the caller an author for good.  The index
// notes that under the SHA-256 of COLLECTION!WALLET/KEY.  The note outlasts the record, because
// another wallet can restore its values.  The lists of generation 3 still count.
//
// A *transition* changes only `initial` members or the owner, or withdraws a sign-off.  Nobody can
// edit a locked record, so a transition must not depend on rules that the record has ceased to
// meet.
#pragma once
#include <string>
#include <vector>

#include "lang/registers/source_writer.hpp"

namespace lang {

bool has_signed_writes(const Collection& collection, const File& file);

/// Writes the function with its helpers, and returns its name.
std::string write_signed_writer(const Collection& collection, const File& file, SourceWriter& out);

/// Returns the test of a check, which a transition fails only if it breaks the check itself.
std::string exempt_transitions(const Condition& check, const Collection& collection,
                               const std::string& holds, const std::string& held_before);

/// Returns the expression for a record without the defaults that it has got since it was signed.
std::string write_stored_form(const Collection& collection, const File& file,
                              const std::string& key, const std::string& record);
/// Returns the test whether `raw`, a record as it is stored, has the member under any name.
std::string write_stored_test(const MemberRules& member, const std::string& raw);

/// Warns of the values that can change, or become wrong, while a sign-off stays.
std::vector<Diagnostic> find_sign_off_gaps(const File& file);

}  // namespace lang
