// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "client/organisations/party_names.hpp"
#include "tables/exports/titles.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the texts of a cell that has one text or a list of them.
std::vector<std::string> list_cell_texts(const Json& cell) {
    if (cell.string() == nullptr) return loose::list_texts(cell);
    return cell.string()->empty() ? std::vector<std::string>{} : std::vector{*cell.string()};
}

/// Adds nothing if the titles would only repeat the keys.  The column must have its label already.
void insert_title_column(ExportSheet& sheet, std::size_t column, const std::string& target,
                         bool is_list, TitleReader& reader) {
    const auto& described = reader.describe(target);
    if (!described.description().is_declared) return;
    const auto list_keys = [&](const Json& row) {
        const Json& cell = (*row.array())[column];
        // The rows of a request can have a list as a text.
        return list_cell_texts(is_list ? base::parse_json(write_cell(cell)).value_or(Json{})
                                       : cell);
    };
    std::set<std::string> keys;
    for (const Json& row : sheet.rows | std::views::drop(1))
        for (auto& key : list_keys(row)) keys.insert(std::move(key));
    const auto titles = reader.read(target, keys);
    if (std::ranges::all_of(titles, [](const auto& one) { return one.first == one.second; }))
        return;
    auto members = described.list_members_in(described.list_title_patterns()[0]);
    if (members.empty()) members = described.description().key;
    for (auto& member : members) member = described.label(member);
    for (Json& row : sheet.rows) {
        auto& cells = *row.array();
        auto texts = list_keys(row);
        for (auto& key : texts) key = find_or_keep(titles, key);
        cells.emplace(
            cells.begin() + static_cast<std::ptrdiff_t>(column),
            &row == &sheet.rows.front()
                ? fmt::format("{} ({})", write_cell(cells[column]), fmt::join(members, ", "))
                : fmt::format("{}", fmt::join(texts, "; ")));
    }
    sheet.numbers.emplace(sheet.numbers.begin() + static_cast<std::ptrdiff_t>(column));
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
        description.key, [&](const auto& name) { return std::ranges::count(paths, name) > 0; });
    sheet.numbers.resize(paths.size());
    client::PartyNames parties{node};
    // From the right, so that the columns that are still to do keep their positions.
    for (auto column = paths.size(); column-- > 0;) {
        const auto& path = paths[column];
        const auto offset = static_cast<std::ptrdiff_t>(column);
        if (path == "key" && has_key_members) {
            for (Json& row : sheet.rows) row.array()->erase(row.array()->begin() + offset);
            sheet.numbers.erase(sheet.numbers.begin() + offset);
            continue;
        }
        (*sheet.rows.front().array())[column] = find_or_keep(labels, path);
        const auto choices = collection.label_choices(path);
        const auto& kind = *description.type_of(path).kind;
        const bool is_party =
            &kind == &registers::kOrganisationType || &kind == &registers::kWalletType;
        for (Json& row : sheet.rows | std::views::drop(1))
            if (Json& cell = (*row.array())[column]; cell.string() && is_party)
                cell = parties.show(kind.format.value(), *cell.string());
            else if (cell.string() && !choices.empty())
                cell = find_or_keep(choices, *cell.string());
        // A column that is repeated in a request gets its titles only once.
        if (const auto target = description.type_of(path).target;
            !target.empty() && std::ranges::find(paths, path) == paths.begin() + offset)
            insert_title_column(sheet, column, target,
                                description.type_of(path).is(registers::kListType), reader);
    }
    return reader.has_private_values();
}

}  // namespace tables
