// SPDX-License-Identifier: Apache-2.0
// Tells a cell that was erased from one that is merely empty.  Only the first makes a sum wrong.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/records/record_findings.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

/// Whether a correction, and not an erasure, has made this member of a row of a list `[]`.
bool was_emptied(const api::RecordFindings& findings, base::Json row, const std::string& member);

/// A conversion skips an erased cell, and a later write drops the old member.  So only the version
/// that has taken the last value away tells that it was an erasure.
bool was_erased_under(Database& database, std::int64_t record,
                      const std::vector<std::string>& earlier_names,
                      std::optional<base::Height> at = {});

}  // namespace read_model
