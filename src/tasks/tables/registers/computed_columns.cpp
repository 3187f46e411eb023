// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/computed_columns.hpp"

#include <algorithm>
#include <ranges>
#include <string>
#include <utility>

#include "base/loose_json.hpp"
#include "registers/schema.hpp"
#include "registers/table.hpp"
#include "text/spellings.hpp"

namespace tables {

using base::Json;

std::vector<ComputedColumn> find_computed_columns(const ImportColumns& columns) {
    const auto& action = columns.fields().description();
    if (!action.takes_record()) return {};
    const Json& entry = action.collection_entry();
    const auto collection = registers::Table::parse(entry);
    std::vector<ComputedColumn> found;
    for (const auto& member : collection.computed | std::views::keys) {
        const Json& schema =
            registers::find_member_schema(base::loose::member_or_null(entry, "schema"), member);
        if (!contract::Schema::parse(schema)) continue;
        const auto path = registers::kRecordArgument + ('.' + member);
        client::ArgumentField field{path, {registers::kRecordArgument, member}, schema};
        field.about = action.describe_field(path);
        auto names = field.about.labels;
        names.push_back(member);
        for (const auto column : columns.columns_of("")) {
            const auto header = text::fold_name(columns.header()[column]);
            if (header.empty() || std::ranges::count(names, header, text::fold_name) == 0) continue;
            found.push_back({std::move(field), column});
            break;
        }
    }
    return found;
}

void warn_of_computed_cells(ImportRow& row, const Json& record) {
    for (const auto& [member, column, value] : row.computed) {
        const Json& result = base::loose::member_or_null(record, member);
        if (result == value) continue;
        const auto shown = result.is_null() ? "" : write_cell(result);
        row.warnings.push_back({"computed_differs",
                                member + " is computed, so its cell is ignored. The result is " +
                                    (shown.empty() ? "empty" : shown) + '.',
                                Json::object({{"member", member}, {"value", shown}}), column});
    }
}

}  // namespace tables
