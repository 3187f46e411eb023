// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "client/node.hpp"
#include "tables/exports/export_table.hpp"
#include "tables/exports/report.hpp"

namespace tables {

/// Appends two columns for each sign-off among `columns`, unless they would be empty.
/// `checked.name` has the name of the signer.  `checked.unsigned` lists the members whose values
/// the signer has not seen.
void add_sign_off_columns(ExportTable& table, std::vector<std::string>& columns,
                          const ReportLayout& layout, const client::Node& node);

}  // namespace tables
