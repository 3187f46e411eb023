// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <functional>
#include <string>

#include "api/records/totals_query.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Whether a correction, and not an erasure, has made this member of a row of a list `[]`.
using EmptiedTest = std::function<bool(base::Json row, const std::string& member)>;

/// Answers api::Queries::compute_totals.  Calls `release_private_terms` as soon as it no longer
/// needs them, which is before most of its work.  Throws SortKeysMissing.
std::expected<api::Totals, api::TotalsRefusal> read_totals(
    const Collection& collection, const api::TotalsQuery& query,
    const std::function<void()>& release_private_terms, const EmptiedTest& is_emptied = {});

}  // namespace read_model
