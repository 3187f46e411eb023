// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "read_model/selection.hpp"

namespace read_model {

/// Returns a page of the `count` records that pass the filter, in the order of their keys.  `after`
/// is the last key of the previous page, or empty.  Requires: has_record_keys for the member.
api::RecordPage read_ranges_by_key(const Collection& collection, const api::RecordQuery& query,
                                   const SortKeyFilter& filter, std::string after,
                                   std::int64_t count);

}  // namespace read_model
