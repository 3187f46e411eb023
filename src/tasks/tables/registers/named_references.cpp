// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/named_references.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "client/records.hpp"
#include "registers/types/value_type.hpp"
#include "tables/cell_checks.hpp"

namespace tables {

namespace {

struct NameUse {
    RowList rows;
    std::set<std::string> keys;
};
using NameUses = std::map<std::string, NameUse>;

/// It reads no private values, because the node logs each such read.
void remove_stored_keys(const client::Node& node, const std::string& target, NameUses& uses) {
    client::RecordSelection selection;
    for (const auto& name : uses | std::views::keys) selection.keys.push_back(name);
    // A proxy can log the address of a request, so only codes such as `P001` go into it.
    const auto may_be_name = [](const std::string& text) {
        return text.find_first_of(" @") != text.npos ||
               text.find_first_of("0123456789") == text.npos;
    };
    if (std::ranges::any_of(selection.keys, may_be_name)) selection.keys.clear();
    client::RecordReader reader{node, client::request_collection(node, target)};
    reader.skip_private_values();
    reader.read(selection, [&](const client::ListedRecord& record) { uses.erase(record.key); });
}

void resolve_names_of_field(const client::Node& node, DryRunner& runner,
                            const ImportColumns& columns, std::size_t column, const RowList& rows) {
    const auto& field = *columns.fields().find(columns.paths()[column]);
    const auto target = registers::read_column_type(field.schema).target;
    const auto& described = runner.describe(target);
    const bool has_plain_numbers =
        described.is_numbered() && !described.is_owned && described.number_pattern == "";
    // Another row of the file can bring the key.
    if (!has_plain_numbers && target == columns.fields().description().table().name) return;
    NameUses uses;
    for (auto* row : rows)
        if (const auto* value = field.find_in(row->action);
            value != nullptr && value->string() != nullptr && !has_only_digits(*value->string()))
            uses[*value->string()].rows.push_back(row);
    if (uses.empty()) return;
    const auto members = list_naming_members(described);
    if (members.empty()) return;
    if (!has_plain_numbers) remove_stored_keys(node, target, uses);
    if (uses.empty()) return;
    runner.reader(target).read({}, [&](const client::ListedRecord& record) {
        const auto value = described.lineage.current_form(record.cells.to_record());
        for (const auto& member : members)
            if (const auto use = uses.find(base::loose::text_or_empty(value, member));
                use != uses.end())
                use->second.keys.insert(record.key);
    });
    const Remark unknown{"unknown_name",
                         field.path + " is not the name of exactly one record in " + target +
                             " that you can read. Add that record, or write its key.",
                         base::Json::object({{"field", field.path}}), column};
    for (const auto& [name, use] : uses)
        for (auto* row : use.rows) {
            if (use.keys.size() == 1)
                field.set_in(row->action, *use.keys.begin());
            else if (has_plain_numbers || !use.keys.empty())  // the contract names a missing key
                row->refuse(unknown);
        }
}

}  // namespace

std::vector<std::string> list_naming_members(const registers::Table& described) {
    std::vector<std::string> names;
    for (const auto& column : described.columns)
        if (described.key != std::vector{column.name} && column.type.target.empty() &&
            (column.name == described.lineage.current_name("name") ||
             described.title.contains('{' + column.name + '}')))
            names.push_back(column.name);
    return names;
}

void resolve_named_references(const client::Node& node, DryRunner& runner,
                              const ImportColumns& columns, const RowList& rows) {
    for (std::size_t column = 0; column < columns.paths().size(); ++column) {
        const auto* field = columns.fields().find(columns.paths()[column]);
        const auto target =
            field != nullptr ? registers::read_column_type(field->schema).target : "";
        if (!target.empty()) resolve_names_of_field(node, runner, columns, column, rows);
    }
}

}  // namespace tables
