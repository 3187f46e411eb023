// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <optional>
#include <string>

#include "base/json.hpp"
#include "client/node.hpp"

namespace tables {

/// Reads the list that a `WorkbookOfList` of the API names, and returns its report as an .xlsx
/// file. Returns nullopt if the records have more cells than this.  Throws UsageError and
/// RefusedError.
std::optional<std::string> write_list_workbook(const base::Json& request, const client::Node& node,
                                               std::size_t cells_max);

}  // namespace tables
