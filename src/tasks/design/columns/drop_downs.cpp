// SPDX-License-Identifier: Apache-2.0
#include "design/columns/drop_downs.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "contract/formats.hpp"
#include "design/columns/keys.hpp"
#include "design/columns/labels.hpp"
#include "design/columns/row_ids.hpp"
#include "design/names.hpp"
#include "tables/cell_checks.hpp"
#include "tables/layout/drop_down_lists.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

/// Returns true for `Ann Lee` and `J. van Berg`, and false for `In progress` and `Room 2`.
bool looks_like_full_name(const std::string& value) {
    const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
    return value.contains(' ') && is_capital(value[0]) && is_capital(value[value.rfind(' ') + 1]) &&
           value.find_first_of("0123456789&/") == std::string::npos;
}

bool lists_people(const ColumnSurvey& column, const std::vector<std::string>& values) {
    constexpr std::array kPeople{
        "_officer",   "_owner",  "_assignee",   "_assigned_to", "_by",        "_responsible",
        "_person",    "_staff",  "_employee",   "_clerk",       "_inspector", "_manager",
        "_teacher",   "_driver", "_technician", "_author",      "_reviewer",  "_patient",
        "_customer",  "_client", "_who",        "arbeiter",     "arbeiterin", "_verantwortlich",
        "_zustandig", "prufer",  "_kunde",      "_wer"};
    constexpr std::array kThings{"status", "_state", "_type", "_kind", "_category", "_kategorie"};
    const auto header = '_' + text::to_latin_name(make_label(column.header));
    const auto ends_header = [&header](const char* word) { return header.ends_with(word); };
    return std::ranges::any_of(kPeople, ends_header) ||
           (std::ranges::none_of(kThings, ends_header) &&
            std::ranges::count_if(values, looks_like_full_name) * 3 > std::ssize(values) * 2);
}

bool can_be_choices(const std::vector<std::string>& values) {
    return !values.empty() && values.size() <= kChoicesMax &&
           std::ranges::all_of(values,
                               [](const auto& value) { return make_label(value) == value; });
}

bool has_half_listed(const ColumnSurvey& column, const std::vector<std::string>& values) {
    return count_references(column, hash_texts(values)) * 2 >= column.filled;
}

auto find_source_table(const std::vector<SheetSurvey>& surveys, const sheets::Reference& source) {
    return std::ranges::find_if(surveys,
                                [&source](const auto& one) { return one.has_cells(source); });
}

/// Whether the values are the keys of a sheet, to which the column can then refer.
bool lists_keys(const ColumnDropDown& list, const std::vector<SheetSurvey>& surveys,
                const Choices& choices) {
    return std::ranges::any_of(list.sources, [&](const sheets::Reference& source) {
        const auto sheet = find_source_table(surveys, source);
        if (sheet == surveys.end() || sheet->is_left_out) return false;
        const auto& chosen = choices.of(sheet->name);
        const auto id = choose_row_id(*sheet, choose_label(*sheet, choices), chosen, surveys,
                                      choices.finds_keys_by_values);
        const auto column = source.range.first_column;
        return chosen.has_number != true &&
               (id.key == column || (id.doubtful == column && chosen.of(column).is_key));
    });
}

/// Whether drop-downs take their values from several columns of the sheet, whose cells share a row
/// only by chance.  A table has an id, or columns of one length of which not all are lists.
bool has_separate_lists(const SheetSurvey& sheet, std::span<const SheetSurvey> surveys) {
    std::set<std::size_t> lists;
    for (const auto& survey : surveys)
        for (const auto& column : survey.columns) {
            if (!column.drop_down) continue;
            for (const auto& [name, range] : column.drop_down->sources)
                if (sheet.has_cells({name, range})) lists.insert(range.first_column);
        }
    std::erase_if(lists,
                  [&](auto index) { return !select_hashes(sheet.columns[index], true).empty(); });
    if (lists.size() < 2) return false;
    const auto is_full = [&](const ColumnSurvey& column) { return column.filled == sheet.rows; };
    if (!std::ranges::all_of(lists, [&](auto index) { return is_full(sheet.columns[index]); }))
        return true;
    return std::ranges::count_if(sheet.columns, is_full) == std::ssize(lists) &&
           !find_row_id(sheet, sheet.name, {}, surveys);
}

/// Returns the column of another table from which a drop-down takes its values.
std::optional<ColumnPlace> find_listed_names(ColumnPlace place, const ColumnDropDown& list,
                                             const std::vector<SheetSurvey>& surveys,
                                             const Choices& choices) {
    if (!choices.takes_drop_downs) return std::nullopt;
    const auto& column = surveys[place.sheet].columns[place.column];
    for (const auto& [name, range] : list.sources) {
        const auto sheet = find_source_table(surveys, {name, range});
        const ColumnPlace found{static_cast<std::size_t>(sheet - surveys.begin()),
                                range.first_column};
        if (sheet == surveys.end() || sheet->is_left_out || found.sheet == place.sheet ||
            range.last_column != found.column || found.column >= sheet->columns.size() ||
            !can_name_rows(surveys, found, choices.of(sheet->name).of(found.column)))
            continue;
        auto hashes = sheet->columns[found.column].hashes;
        std::ranges::sort(hashes);
        if (count_references(column, hashes) * 2 >= column.filled) return found;
    }
    return std::nullopt;
}

bool wants_list_table(const ColumnSurvey& column, const ColumnChoices& chosen,
                      const std::vector<SheetSurvey>& surveys, const Choices& choices) {
    if (!column.drop_down || !may_get_list_table(column, choices) || chosen.is_left_out ||
        chosen.is_key)
        return false;
    if (!chosen.type.empty()) return chosen.type == kListTableType;
    return chosen.is_public != false && !has_plain_list(column) && !column.drop_down->names &&
           !lists_keys(*column.drop_down, surveys, choices);
}

SheetSurvey survey_list_table(const SheetSurvey& sheet, std::size_t column,
                              const std::vector<std::string>& values) {
    SheetSurvey table{.name = tables::name_list_sheet(sheet.sheet, column),
                      .header_row = sheet.header_row,
                      .rows = values.size(),
                      .columns = {survey_list(tables::kListHeader, values)},
                      .row_numbers = std::vector<int>(values.size()),
                      .list_of = make_label(sheet.columns[column].header)};
    table.import = {.sheet = table.name, .header_row = table.header_row};
    if (table.list_of.empty()) table.list_of = tables::kListHeader;
    for (const auto& value : values)
        if (table.sample.size() < kSampleRowsMax) table.sample.push_back({value});
    std::iota(table.row_numbers.begin(), table.row_numbers.end(), sheet.header_row + 1);
    return table;
}

/// Returns the index of the table.  Columns with the same list share one.
std::optional<std::size_t> add_list_table(SheetSurvey table, std::vector<SheetSurvey>& surveys,
                                          const Choices& choices) {
    auto same = std::ranges::find_if(surveys, [&](const SheetSurvey& other) {
        return !other.list_of.empty() && other.columns[0].hashes == table.columns[0].hashes;
    });
    if (same == surveys.end()) {
        if (std::cmp_greater_equal(std::ranges::count(surveys, false, &SheetSurvey::is_left_out),
                                   kSheetsMax))
            return std::nullopt;
        table.is_left_out =
            choices.sheets.contains(table.name) && choices.of(table.name).is_left_out == true;
        same = surveys.insert(same, std::move(table));
    }
    if (same->is_left_out) return std::nullopt;
    return same - surveys.begin();
}

/// Returns the sheets and columns whose values the register gets through a drop-down.
std::set<std::pair<std::string, std::size_t>> list_taken_sources(
    const std::vector<SheetSurvey>& surveys, const Choices& choices) {
    std::set<std::pair<std::string, std::size_t>> taken;
    for (const auto& survey : surveys)
        for (const auto& column : survey.columns) {
            if (!column.drop_down ||
                !(has_plain_list(column) || may_get_list_table(column, choices)))
                continue;
            for (const auto& source : column.drop_down->sources)
                if (const auto table = find_source_table(surveys, source);
                    table != surveys.end() && table->name != survey.name)
                    taken.emplace(table->name, source.range.first_column);
        }
    return taken;
}

}  // namespace

bool can_name_rows(std::span<const SheetSurvey> surveys, ColumnPlace place,
                   const ColumnChoices& chosen) {
    const auto& sheet = surveys[place.sheet];
    const auto& names = sheet.columns[place.column];
    return !chosen.is_left_out && (chosen.type.empty() || chosen.type == "string") &&
           !names.drop_down && names.fits(Kind::string) && names.count(Kind::decimal) == 0 &&
           !names.fits(Kind::date) && names.filled * 4 >= sheet.rows * 3 &&
           std::ranges::find_if(sheet.columns, &ColumnSurvey::filled)->filled * 4 >=
               sheet.rows * 3 &&
           !has_separate_lists(sheet, surveys);
}

std::vector<std::string> list_choices(const ColumnSurvey& column, bool is_public,
                                      const Choices& choices) {
    if (!is_public && !choices.takes_drop_downs) return {};
    if (!column.drop_down || !can_be_choices(column.drop_down->values) ||
        !(choices.takes_drop_downs || has_plain_list(column)))
        return column.choices;
    auto values = column.drop_down->values;
    if (!is_public) return values;
    for (const auto& value : column.choices)
        if (!std::ranges::contains(values, value)) values.push_back(value);
    const bool has_all = column.count(Kind::choice) == column.filled && can_be_choices(values);
    return has_all ? values : column.choices;
}

bool has_plain_list(const ColumnSurvey& column) {
    if (!column.drop_down) return false;
    const auto& values = column.drop_down->values;
    return can_be_choices(values) && !lists_people(column, values) &&
           has_half_listed(column, values);
}

bool may_get_list_table(const ColumnSurvey& column, const Choices& choices) {
    if (!choices.takes_drop_downs || !column.drop_down) return false;
    const auto& values = column.drop_down->values;
    const auto is_name = [](const std::string& value) {
        return contract::is_record_key(value) && !tables::has_only_digits(value);
    };
    return !values.empty() && std::ranges::all_of(values, is_name) &&
           has_half_listed(column, values);
}

void leave_out_list_sheets(std::vector<SheetSurvey>& surveys, const Choices& choices) {
    if (!choices.takes_drop_downs) return;
    const auto taken = list_taken_sources(surveys, choices);
    for (auto& survey : surveys) {
        bool has_only_lists = survey.rows > 0 && !choices.of(survey.name).is_left_out.has_value();
        const std::size_t remarks = has_separate_lists(survey, surveys) ? 1 : 0;  // in a column
        for (std::size_t index = 0; index < survey.columns.size(); ++index)
            if (const auto& column = survey.columns[index];
                column.drop_down ||
                (column.filled > remarks && !taken.contains({survey.name, index})))
                has_only_lists = false;
        if (has_only_lists)
            leave_out(survey, tables::Remark{"only_lists", "It has only the lists of drop-downs."});
    }
}

void plan_list_tables(std::vector<SheetSurvey>& surveys, const Choices& choices) {
    std::erase_if(surveys, [](const SheetSurvey& survey) { return !survey.list_of.empty(); });
    for (std::size_t sheet = 0, count = surveys.size(); sheet < count; ++sheet)
        for (std::size_t index = 0; index < surveys[sheet].columns.size(); ++index) {
            auto list = surveys[sheet].columns[index].drop_down;
            if (!list) continue;
            list->table.reset();
            list->names = find_listed_names({sheet, index}, *list, surveys, choices);
            surveys[sheet].columns[index].drop_down = list;
            if (wants_list_table(surveys[sheet].columns[index],
                                 choices.of(surveys[sheet].name).of(index), surveys, choices))
                list->table = add_list_table(survey_list_table(surveys[sheet], index, list->values),
                                             surveys, choices);
            surveys[sheet].columns[index].drop_down = std::move(list);
        }
}

ColumnSurvey survey_list(const std::string& header, const std::vector<std::string>& values) {
    std::vector<sheets::Cell> cells;
    cells.reserve(values.size());
    for (const auto& value : values) cells.push_back({value, value});
    return survey_column(header, cells, {});
}

}  // namespace design
