// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "read_model/selection.hpp"

namespace read_model {

/// Answers api::Queries::list_records.  Throws SortKeysMissing.
std::expected<api::RecordPage, std::string> read_page(const Collection& collection,
                                                      const api::RecordQuery& query);
/// Answers api::Queries::list_keys.  Throws SortKeysMissing.
std::expected<api::RecordPage, std::string> read_keys(const Collection& collection,
                                                      const api::RecordQuery& query);

}  // namespace read_model
