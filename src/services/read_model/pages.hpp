// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "read_model/selection.hpp"

namespace read_model {

/// Answers api::Queries::list_records, with the stored records.  The filters of an earlier
/// height test the form after `conversions`, or else the current form.  Throws SortKeysMissing.
std::expected<api::RecordPage, api::QueryRefusal> read_page(
    const Collection& collection, const api::RecordQuery& query,
    const registers::Lineage* conversions = nullptr);
/// Answers api::Queries::list_keys.  Throws SortKeysMissing.
std::expected<api::RecordPage, api::QueryRefusal> read_keys(const Collection& collection,
                                                            const api::RecordQuery& query);

}  // namespace read_model
