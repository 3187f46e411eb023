// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "client/node.hpp"
#include "tables/exports/export_table.hpp"

namespace tables {

/// Prepares the export of a declared collection for people, and leaves any other one as it is.
///
/// Headers and choices get their labels in `language`, unless the import could mistake a label for
/// another one.  `revision` keeps its name, by which the import recognises an export.  The column
/// `key` is left out if the members of the key have columns.  Before a reference stands a column
/// with the titles of its records as of block `at`, such as `Tool (Maker, Serial no.)`.
///
/// An organisation or a wallet gets its name, if no other one has it.  A time is written in the
/// zone of the contract, if that names one.
///
/// Returns true if a title has a private value.  Throws as the requests of client::Node do.
bool add_labels(ExportSheet& sheet, const client::Node& node, const std::string& language,
                std::optional<std::int64_t> at = {});

}  // namespace tables
