// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "client/node.hpp"
#include "tables/exports/export_limit.hpp"
#include "tables/exports/report.hpp"

namespace tables {

/// Reads the list that a `WorkbookOfList` of the API names.  Throws UsageError, RefusedError and
/// ExportLimit::Exceeded.
Report read_list_report(const client::Node& node, const base::Json& request,
                        const ExportLimit& limit);

}  // namespace tables
