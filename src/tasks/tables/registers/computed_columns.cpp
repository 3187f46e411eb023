// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/computed_columns.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "base/loose_json.hpp"
#include "registers/table.hpp"
#include "text/spellings.hpp"

namespace tables {

using base::Json;

std::vector<ComputedColumn> find_computed_columns(const ImportColumns& columns) {
    const auto& action = columns.fields().description();
    if (!action.takes_record()) return {};
    std::vector<ComputedColumn> found;
    for (const auto& computed : action.table().columns) {
        if (computed.origin != registers::Origin::computed ||
            !contract::Schema::parse(computed.schema))
            continue;
        const auto path = registers::kRecordArgument + ('.' + computed.name);
        client::ArgumentField field{
            path, {registers::kRecordArgument, computed.name}, computed.schema};
        field.about = action.describe_field(path);
        auto names = field.about.labels;
        names.push_back(computed.name);
        for (const auto column : columns.columns_of("")) {
            const auto header = text::fold_name(columns.header()[column]);
            if (header.empty() || !std::ranges::contains(names, header, text::fold_name)) continue;
            found.push_back({std::move(field), column});
            break;
        }
    }
    std::ranges::sort(found, {}, [](const ComputedColumn& one) { return one.field.path; });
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
