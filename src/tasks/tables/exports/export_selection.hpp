// SPDX-License-Identifier: Apache-2.0
// Reads the records of an export from a node.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/changes/as_of.hpp"
#include "client/node.hpp"
#include "tables/exports/export_table.hpp"

namespace tables {

/// The records that the user has chosen, as typed.
struct ExportSelection {
    std::string collection;
    std::string in;  // COLLECTION or COLLECTION.MEMBER
    std::vector<std::string> where;
    std::string view;
    std::optional<client::AsOf> at;
    std::string search = {};  // not with `at`
};

/// Returns the chosen records as they were after this block.
ExportTable read_export_table(const client::Node& node, const ExportSelection& options,
                              std::int64_t height);

}  // namespace tables
