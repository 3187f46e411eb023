// SPDX-License-Identifier: Apache-2.0
// A page continues after the sort key of the last record.  In the order of a private or a derived
// column, that key would put a name into URLs and logs.  So it is encrypted.
//
// The key is random for each process, and differs for each caller and order.  Nobody can therefore
// use a position of another person to compare its value with values of their own.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/records/queries.hpp"
#include "read_model/page_filler.hpp"

namespace read_model {

/// Equal positions give equal results.  The length tells that of the sort key only roughly.
std::string seal_position(const api::RecordQuery& query, const Cursor& position);
/// Returns nullopt if another process has sealed it, or has done so for another query.
std::optional<Cursor> open_position(const api::RecordQuery& query, std::string_view sealed);

}  // namespace read_model
