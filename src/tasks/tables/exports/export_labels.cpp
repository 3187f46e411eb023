// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "client/organisations/party_names.hpp"
#include "registers/types/instant.hpp"
#include "tables/exports/titles.hpp"
#include "tables/record_comparison.hpp"
#include "zones/zones.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the texts of a cell that has one text or a list of them.
std::vector<std::string> list_cell_texts(const Json& cell) {
    if (cell.string() == nullptr) return loose::list_texts(cell);
    return cell.string()->empty() ? std::vector<std::string>{} : std::vector{*cell.string()};
}

/// A column of the sheet with labels.
struct LabelledColumn {
    std::string header;
    std::size_t source = 0;  // the column from whose cells it is made
    std::function<Json(const Json&)> make;
    sheets::NumberColumn numbers = {};
};

/// Returns nothing if the titles would only repeat the keys.
std::optional<LabelledColumn> make_title_column(const ExportSheet& sheet,
                                                const LabelledColumn& column,
                                                const registers::ColumnType& type,
                                                TitleReader& reader) {
    const auto& target = type.target;
    const auto& described = reader.describe(target);
    if (!described.description().is_declared) return std::nullopt;
    const auto list_keys = [is_list = type.is(registers::kListType)](const Json& cell) {
        // The rows of a request can have a list as a text.
        return list_cell_texts(is_list ? base::parse_json(write_cell(cell)).value_or(Json{})
                                       : cell);
    };
    std::set<std::string> keys;
    for (std::size_t i = 1; i < sheet.rows.size(); ++i)
        for (auto& key : list_keys(sheet.rows.read(i).array()->at(column.source)))
            keys.insert(std::move(key));
    auto titles = reader.read(target, keys);
    if (std::ranges::all_of(titles, [](const auto& one) { return one.first == one.second; }))
        return std::nullopt;
    auto members = described.list_members_in(described.list_title_patterns()[0]);
    if (members.empty()) members = described.description().key;
    for (auto& member : members) member = described.label(member);
    auto make = [list_keys, by_key = std::move(titles)](const Json& cell) -> Json {
        auto texts = list_keys(cell);
        for (auto& key : texts) key = find_or_keep(by_key, key);
        return fmt::format("{}", fmt::join(texts, "; "));
    };
    return LabelledColumn{fmt::format("{} ({})", column.header, fmt::join(members, ", ")),
                          column.source, std::move(make)};
}

void replace_columns(ExportSheet& sheet, const std::vector<LabelledColumn>& columns) {
    ScratchRows rows;
    for (std::size_t i = 0; i < sheet.rows.size(); ++i) {
        const auto row = sheet.rows.read(i);
        Json::Array cells;
        cells.reserve(columns.size());
        for (const auto& column : columns)
            cells.push_back(i == 0 ? Json{column.header}
                                   : column.make(row.array()->at(column.source)));
        rows.add(std::move(cells));
    }
    sheet.rows = std::move(rows);
    sheet.numbers.clear();
    for (const auto& column : columns) sheet.numbers.push_back(column.numbers);
}

}  // namespace

bool add_labels(ExportSheet& sheet, const client::Node& node, const std::string& language,
                std::optional<std::int64_t> at) {
    TitleReader reader{node, {language, at}};
    const auto& collection = reader.describe(sheet.name);
    const auto& description = collection.description();
    if (!description.is_declared) return false;
    const auto paths = sheet.header();
    const auto labels = collection.label_members();
    const bool has_key_members = std::ranges::all_of(
        description.key, [&](const auto& name) { return std::ranges::contains(paths, name); });
    sheet.numbers.resize(paths.size());
    client::PartyNames parties{node};
    const auto zone = zones::find(collection.time_zone());
    std::vector<LabelledColumn> columns;
    std::set<std::string> titled;  // a column that is repeated in a request gets its titles once
    for (std::size_t i = 0; i < paths.size(); ++i) {
        const auto& path = paths[i];
        if (path == "key" && has_key_members) continue;
        const auto& type = description.type_of(path);
        auto make = [&parties, &zone, kind = type.kind,
                     choices = collection.label_choices(path)](const Json& cell) -> Json {
            if (cell.string() == nullptr) return cell;
            if (kind == &registers::kOrganisationType || kind == &registers::kWalletType)
                return parties.show(kind->format.value(), *cell.string());
            if (kind == &registers::kInstantType)
                return registers::write_in_zone(*cell.string(), zone);
            return find_or_keep(choices, *cell.string());
        };
        LabelledColumn column{find_or_keep(labels, path), i, std::move(make), sheet.numbers[i]};
        if (!type.target.empty() && titled.insert(path).second)
            if (auto titles = make_title_column(sheet, column, type, reader))
                columns.push_back(std::move(*titles));
        columns.push_back(std::move(column));
    }
    replace_columns(sheet, columns);
    return reader.has_private_values();
}

}  // namespace tables
