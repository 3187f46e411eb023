// SPDX-License-Identifier: Apache-2.0
#include "plain_api/flat_record.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "csv/table.hpp"
#include "registers/cell_text.hpp"
#include "tables/record_comparison.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;
using registers::Cause;

namespace {

/// Replaces the missing parts of one column by null, and notes their cause.
struct ColumnFlattener {
    const Table& table;
    std::optional<Cause> cause = {};

    Json flatten(const Json& value, const std::string& path) {
        if (const auto missing = registers::Missing::from_marker(value)) {
            cause = registers::count_expiry_as_erasure(missing->cause);
            return {};
        }
        if (is_cleared(value, path)) return {};
        auto flat = value;
        if (auto* items = flat.array())
            for (Json& item : *items)
                if (item != Json{Json::Array{}}) item = flatten(item, path);
        for (const auto& [name, member] : loose::members_or_none(value))
            flat.set(name, flatten(member, std::string{path}.append(".").append(name)));
        return flat;
    }

    /// A public column can have been private.  A list inside a private object can be merely empty.
    [[nodiscard]] bool is_cleared(const Json& value, const std::string& path) const {
        if (!registers::is_cleared(value)) return false;
        const auto& type = table.type_of(path);
        if (registers::is_removed_value(value, type)) return true;
        const auto dot = path.rfind('.');
        const bool is_inside =
            dot != std::string::npos && table.type_of(path.substr(0, dot)).is_private;
        return type.is_private && !is_inside;
    }
};

}  // namespace

Json flatten(const Table& table, const client::ListedRecord& record) {
    const auto& cells = record.cells;
    auto flat = Json::object();
    auto missing = Json::object();
    for (const auto& column : table.columns) {
        const auto& name = column.name;
        ColumnFlattener flattener{table};
        if (const auto cause = cells.find_cause(name))
            flattener.cause = registers::count_expiry_as_erasure(*cause);
        flat.set(name, table.has_objects ? flattener.flatten(cells.value(name), name)
                                         : flattener.flatten(cells.to_record(), name));
        if (flattener.cause) missing.set(name, std::string{name_cause(*flattener.cause)});
    }
    flat.set(kKeyMember, record.key);
    if (!missing.members()->empty()) flat.set(kMissingMember, std::move(missing));
    std::set<std::string> uncovered;
    for (const auto& sign_off : loose::members_or_none(record.sign_offs))
        uncovered.insert_range(loose::list_texts(sign_off.value, "uncovered"));
    if (!uncovered.empty())
        flat.set(kUnsignedMember, Json::Array(uncovered.begin(), uncovered.end()));
    return flat;
}

std::optional<Cause> find_missing_cause(const Json& flat, const std::string& column) {
    return registers::parse_cause(
        loose::text_or_empty(loose::member_or_null(flat, kMissingMember), column));
}

std::string make_entity_tag(const Json& flat) {
    const auto* revision = loose::member_or_null(flat, registers::kRevisionArgument).integer();
    return revision == nullptr ? "" : base::quote_json(std::to_string(*revision));
}

std::vector<std::string> list_csv_columns(const Table& table) {
    auto columns = table.list_names();
    if (table.key.size() != 1) columns.insert(columns.begin(), kKeyMember);
    if (may_have_unsigned_columns(table)) columns.emplace_back(kUnsignedMember);
    return columns;
}

std::string write_csv_row(const Json& flat, const std::vector<std::string>& columns) {
    std::vector<std::string> cells;
    cells.reserve(columns.size());
    for (const auto& column : columns) {
        const auto cause = find_missing_cause(flat, column);
        const auto cell = registers::write_cell(cause ? registers::Cell{std::unexpected{*cause}}
                                                      : loose::member_or_null(flat, column),
                                                registers::CellStyle::marked);
        cells.push_back(cell.is_null() ? "" : tables::write_cell(cell));
    }
    return csv::write_row(cells);
}

}  // namespace plain_api
