// SPDX-License-Identifier: Apache-2.0
// Checks what a contract says about owners: of its collections, of their records, and of private
// values.
#pragma once
#include <string>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

inline constexpr const char* kContractHint = "begin the file with `contract NAME version 1;`";
inline constexpr const char* kOnlyStaffRefusal = "only the staff of an organisation can do this";
/// The member of a record in an `owned` collection that has the id of its organisation.
inline constexpr const char* kOwnerMember = "owner";

/// Adds the member `owner` to a record type that lacks it.  It is optional, so that an action need
/// not set it.
Type with_owner(const Type& type);

/// What messages call one record of the collection.
std::string name_record(const Collection& collection);

/// Returns true if the record type has this public member of the type `organisation`.
bool has_organisation_member(const Type& record, const std::string& name);
/// Returns those members after the action's `for` that the collection has.  The list is empty if
/// only the owner can change its records.
std::vector<std::string> list_parties(const Function& action, const Collection& collection);

/// Requires: the checker has set the types of the file.
void check_ownership(const File& file, std::vector<Diagnostic>& diagnostics);

}  // namespace lang
