// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "read_model/earlier_form.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Answers api::Queries::list_records, with the stored records.  The filters of an earlier
/// height test `form`, or else the current form.  Throws SortKeysMissing.
std::expected<api::RecordPage, api::QueryRefusal> read_page(const Collection& collection,
                                                            const api::RecordQuery& query,
                                                            const EarlierForm* form = nullptr);
/// Answers api::Queries::list_keys.  Throws SortKeysMissing.
std::expected<api::RecordPage, api::QueryRefusal> read_keys(const Collection& collection,
                                                            const api::RecordQuery& query);

}  // namespace read_model
