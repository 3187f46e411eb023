// SPDX-License-Identifier: Apache-2.0
// The JSON by which verifiers are compared (SPEC 15, The report).
#pragma once
#include <functional>
#include <map>
#include <string>

#include "base/json.hpp"
#include "statements/findings.hpp"

namespace statements {

/// An object by digest for each key.
using ReportedFates = std::map<std::string, base::Json>;

/// Returns `CollectionFindings::report`.
base::Json report_table(const Scope& scope, const FinalRows& rows, const ReportedFates& fates);
/// `extend` adds members to the item of a collection, such as those that depend on vouchers.
base::Json make_report(const Findings& findings,
                       const std::function<void(const std::string&, base::Json&)>& extend);

}  // namespace statements
