// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <functional>
#include <string>

#include "api/records/totals_query.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Answers api::Queries::compute_totals.  Calls `release_private_terms` as soon as it no longer
/// needs them, which is before most of its work.  Throws SortKeysMissing.
std::expected<api::Totals, api::QueryRefusal> read_totals(
    const Collection& collection, const api::TotalsQuery& query,
    const std::function<void()>& release_private_terms);

}  // namespace read_model
