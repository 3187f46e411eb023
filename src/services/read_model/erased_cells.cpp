// SPDX-License-Identifier: Apache-2.0
#include "read_model/erased_cells.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"

namespace read_model {

bool was_emptied(const api::RecordFindings& findings, base::Json row, const std::string& member) {
    findings.add_emptied(row);
    return std::ranges::count(base::loose::list_texts(row, "emptied"), member) > 0;
}

bool was_erased_under(Database& database, std::int64_t record,
                      const std::vector<std::string>& earlier_names,
                      std::optional<base::Height> at) {
    if (earlier_names.empty()) return false;
    auto row = database.query(
        "SELECT value, EXISTS (SELECT 1 FROM json_each(actions) AS action WHERE action.value "
        "->> 'name' GLOB 'erase_*') FROM versions WHERE record = ? AND position < ? ORDER BY "
        "position DESC",
        {record, at ? at->next().value * kPositionsPerBlock : INT64_MAX});
    bool is_next_erased = false;
    while (row.next() && row.optional_text(0)) {
        const auto members = parse_members(row.view(0));
        bool is_cleared = false;
        for (const auto& name : earlier_names) {
            const auto* value = members.find(name);
            if (value == nullptr) continue;
            if (value->array() == nullptr || !value->array()->empty()) return is_next_erased;
            is_cleared = true;
        }
        is_next_erased = is_cleared && row.integer(1) != 0;
    }
    return false;
}

}  // namespace read_model
