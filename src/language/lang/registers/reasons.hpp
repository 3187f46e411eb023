// SPDX-License-Identifier: Apache-2.0
// The argument `reason`, which the trail has with each change (SPEC, section 4, "Trails").
#pragma once
#include <string>
#include <vector>

#include "lang/registers/source_writer.hpp"

namespace lang {

inline constexpr const char* kReasonParameter = "reason";

/// Returns null if the function has no such parameter.
const Parameter* find_reason(const Function& function);

/// Returns false for a collection with a key of this name, because that is a parameter too.
bool takes_reason(const Right& right, const Collection& collection, const File& file);
bool has_private_reason(const Right& right, const Collection& collection);
/// Returns the source of the parameter.  Requires: the action takes a reason.
std::string write_reason_parameter(const Right& right, const Collection& collection);

/// Warns of the actions whose reason the trail could lack.  Requires a checked file.
std::vector<Diagnostic> find_lost_reasons(const File& file);

/// Returns true if a written action demands a public text as its reason.
bool needs_public_reason(const Function& action);
/// Writes the statements that refuse a public `reason` of only white space.
void write_blank_reason_check(SourceWriter& out);

/// Returns true if a right demands a private reason, which no history keeps.
bool has_expiring_reasons(const Collection& collection);
/// Warns of these collections, and of written actions with such a reason.
std::vector<Diagnostic> find_expiring_reasons(const File& file);

}  // namespace lang
