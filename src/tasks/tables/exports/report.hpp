// SPDX-License-Identifier: Apache-2.0
// An export with what a list shows: its columns, labels and groups, and its totals.
//
// It can be imported again.  So its first sheet has only plain rows, in the order of their groups,
// and the totals are on a second one.  They are computed from these rows, and not asked of the
// node, so they belong to the same block.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/records/totals_query.hpp"
#include "client/node.hpp"
#include "tables/exports/export_table.hpp"

namespace tables {

struct ReportLayout {
    std::vector<std::string> columns = {};  // empty: all that the user may read
    /// Adds the key and the revision, which the import needs, the member that is grouped by, and
    /// the columns that explain sign-offs.
    bool completes_columns = false;
    api::TotalsQuery totals = {};
    std::string sort = {};  // that the rows have; it also decides the order of their groups
    std::optional<std::string> language = {};  // none: no labels
    std::optional<std::int64_t> at = {};       // the block of the titles
};

struct Report {
    ExportSheet rows;
    std::optional<ExportSheet> totals = {};  // if the layout has a group or members to add up
    bool has_private_values = false;

    /// Throws RefusedError at a limit of Excel.
    void write_xlsx(const ByteSink& sink) const {
        rows.write_xlsx(sink, totals ? &*totals : nullptr);
    }
};

/// Orders the rows of the table by their groups.  Throws as ExportTable and `add_labels` do.
Report make_report(ExportTable& table, const ReportLayout& layout, const client::Node& node);

/// Whether a report gives this name to its second sheet.
bool is_totals_sheet(std::string_view name);

}  // namespace tables
