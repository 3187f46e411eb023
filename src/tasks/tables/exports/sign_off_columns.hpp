// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "tables/exports/export_table.hpp"

namespace tables {

/// Appends two columns for each sign-off among `columns`, unless they would be empty.
/// `checked.name` has the name of the signer.  `checked.unsigned` lists the members whose values
/// the signer has not seen.  `at` is the block of the rows.
void add_sign_off_columns(ExportTable& table, std::vector<std::string>& columns,
                          const client::Node& node, std::optional<std::int64_t> at);

}  // namespace tables
