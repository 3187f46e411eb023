// SPDX-License-Identifier: Apache-2.0
#include "design/blocks/block_records.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "design/names.hpp"
#include "tables/layout/link_columns.hpp"
#include "tables/layout/odd_rows.hpp"
#include "tables/layout/sheet_header.hpp"
#include "tables/layout/table_selection.hpp"

namespace design {

namespace {

using base::Json;

/// Returns an action with a required text for each column, since the true one does not exist yet.
client::ArgumentFields make_provisional_fields(std::size_t columns) {
    auto properties = Json::object();
    Json::Array required;
    for (std::size_t column = 0; column < columns; ++column) {
        required.emplace_back(fmt::format("c{:03}", column));
        properties.set(*required.back().string(),
                       Json::object({{"maxLength", 10'000}, {"type", "string"}}));
    }
    return {"create", Json::object({{"additionalProperties", false},
                                    {"properties", std::move(properties)},
                                    {"required", std::move(required)},
                                    {"type", "object"}})};
}

/// The cells outside the columns of the range are empty.
std::vector<std::string> list_shown_cells(sheets::Row row, const sheets::CellRange& range) {
    std::vector<std::string> cells(std::min<std::size_t>(row.size(), range.last_column + 1));
    for (auto column = range.first_column; column < cells.size(); ++column)
        cells[column] = make_label(row[column].shown);
    return cells;
}

tables::Question::Choice offer_cells(std::string value, sheets::Row row,
                                     const sheets::CellRange& range) {
    auto cells = list_shown_cells(row, range);
    std::erase(cells, "");
    return {std::move(value), std::move(cells)};
}

tables::Question ask_for_header(sheets::Row row, const sheets::CellRange& range) {
    const int number = row.number();
    return {
        tables::Remark{
            "doubtful_header",
            fmt::format(
                "Row {0} looks like a record, and the names of columns become public. For "
                "--header-row, choose {0} if the row names the columns, or none if it is a record.",
                number),
            Json::object({{"row", number}})},
        "header-row",
        {offer_cells(std::to_string(number), row, range), offer_cells("none", row, range)}};
}

tables::Question ask_which_header(sheets::Row row, sheets::Row rival,
                                  const sheets::CellRange& range) {
    return {tables::Remark{"rival_headers",
                           fmt::format("Both row {} and row {} could name the columns, and those "
                                       "names become public. Choose one with --header-row.",
                                       row.number(), rival.number()),
                           Json::object({{"other", rival.number()}, {"row", row.number()}})},
            "header-row",
            {offer_cells(std::to_string(row.number()), row, range),
             offer_cells(std::to_string(rival.number()), rival, range)}};
}

tables::Question ask_for_range(sheets::Row header, const sheets::CellRange& own,
                               const tables::JoinedRange& joined) {
    const auto one = sheets::write_range(own);
    const auto both = sheets::write_range(joined.range);
    const auto offer = [&](const std::string& value, const sheets::CellRange& range) {
        return joined.is_stacked ? tables::Question::Choice{value}
                                 : offer_cells(value, header, range);
    };
    return {tables::Remark{joined.is_stacked ? "stacked_tables" : "side_by_side",
                           fmt::format("{} is read as a table of its own. If the other {} of {} "
                                       "belong to it, choose that with --range.",
                                       one, joined.is_stacked ? "rows" : "columns", both),
                           Json::object({{"joined", both}, {"range", one}})},
            "range",
            {offer(one, own), offer(both, joined.range)},
            one};
}

/// Returns the rows below the header that are no records.
std::set<int> choose_omitted_rows(const sheets::Sheet& sheet, const tables::Area& area,
                                  const NamedBlock& named, SheetSurvey& survey) {
    const auto& choices = named.choices;
    std::optional<sheets::Row> header;
    std::vector<sheets::Row> own;
    std::set<int> foreign;  // they belong to the table whose header this one has
    for (const auto row : area.rows) {
        if (row.number() <= survey.import.header_row)
            header = row;
        else if (std::cmp_less(row.number(), named.block.range.first_row))
            foreign.insert(row.number());
        else
            own.push_back(row);
    }
    const tables::Grid body{own, area.grid().begin, area.grid().end};
    auto found = tables::find_odd_rows(body, header, sheet.merged_rows);
    std::erase_if(found, [&](const tables::OddRow& one) {
        return choices.headings.contains(one.row.number());
    });
    if (const auto& declared = named.block.declared;
        declared && declared->has_totals && !body.rows.empty() &&
        std::cmp_equal(body.rows.back().number(), declared->range.last_row) &&
        (found.empty() || found.back().row.number() != body.rows.back().number()))
        found.push_back({body.rows.back(), tables::Oddity::total});
    std::set<int> odd;
    std::set<int> prepared;
    std::set<int> numbering;
    std::set<int> omitted;
    for (const auto row : body.rows)
        if (choices.omitted_rows.contains(row.number())) omitted.insert(row.number());
    for (const auto& [row, oddity] : found) {
        const bool is_omitted = omitted.contains(row.number());
        const bool is_kept =
            !is_omitted &&
            (choices.kept_rows.contains(row.number()) || oddity == tables::Oddity::unusual ||
             (oddity == tables::Oddity::apart &&
              (named.keeps_doubtful_rows || !choices.headings.empty())));
        auto& rows = oddity == tables::Oddity::prepared    ? prepared
                     : oddity == tables::Oddity::numbering ? numbering
                                                           : odd;
        if (!is_kept && !is_omitted) rows.insert(row.number());
        if (&rows == &odd && survey.odd_rows.size() < kShownOddRowsMax)
            survey.odd_rows.push_back({row.number(), list_shown_cells(row, area.range),
                                       tables::describe_oddity(oddity), is_kept});
    }
    tables::note_rows(odd, "odd_rows", "These rows do not look like the records, and are left out",
                      survey.notes);
    tables::note_rows(prepared, "prepared_rows",
                      "These rows have only formulas or a number, and are left out", survey.notes);
    tables::note_rows(numbering, "numbering_rows",
                      "These rows number the columns, and are left out", survey.notes);
    tables::note_rows(omitted, "omitted_rows", "These rows are left out, as chosen", survey.notes);
    omitted.merge(foreign);
    omitted.merge(odd);
    omitted.merge(prepared);
    omitted.merge(numbering);
    return omitted;
}

std::set<int> list_own_headings(const tables::Area& area, const NamedBlock& named) {
    std::set<int> rows;
    for (const auto row : area.rows)
        if (const int number = row.number();
            named.choices.headings.contains(number) &&
            !named.choices.omitted_rows.contains(number) && number > choose_header_row(named) &&
            std::cmp_greater_equal(number, named.block.range.first_row))
            rows.insert(number);
    return rows;
}

/// Reads the selected cells as the import will.  Returns whether it needs a range for these rows.
bool read_selected_rows(sheets::Sheet& table, SheetSurvey& survey) {
    const auto header =
        tables::find_header(table.rows, make_provisional_fields(1), survey.import).index;
    survey.header_row = table.rows[header].number();
    tables::add_link_columns(table, header, [](const std::string&, std::size_t) { return true; });
    survey.link_columns = table.link_columns;
    const auto names = tables::list_column_names(table.rows[header]);
    tables::ImportChoices choices;
    for (const auto& name : names) {
        choices.maps.push_back(
            fmt::format("#{}=c{:03}", choices.maps.size() + 1, choices.maps.size()));
        survey.columns.push_back({name});
    }
    const tables::ImportColumns columns{make_provisional_fields(names.size()), table.rows, header,
                                        choices};
    const tables::SheetLayout layout{table, header, columns, survey.import};
    survey.notes.insert(survey.notes.end(), layout.notes().begin(), layout.notes().end());
    for (const auto index : layout.body()) {
        const auto row = table.rows[index];
        if (auto fault = layout.find_fault(row)) {
            survey.notes.push_back({row.number(), std::move(*fault)});
            if (!survey.first_fault) survey.first_fault = survey.notes.back();
            continue;
        }
        survey.body.push_back(row);
        survey.row_numbers.push_back(row.number());
        if (survey.sample.size() < kSampleRowsMax)
            survey.sample.push_back(list_shown_cells(row, tables::kWholeSheet));
    }
    survey.rows = survey.body.size();
    return !tables::SheetLayout{table, header, columns, {}}.takes_all_rows();
}

}  // namespace

void survey_records(const sheets::Sheet& sheet, const NamedBlock& named, bool is_alone,
                    SheetSurvey& survey) {
    const auto& block = named.block;
    const auto& choices = named.choices;
    auto cells = block.range;
    if (named.borrowed_row != 0) cells.first_row = named.borrowed_row;
    const tables::Area area{sheet.rows, cells};
    if (choices.header_row != 0 &&
        !std::ranges::contains(area.rows, choices.header_row, &sheets::Row::number))
        throw tables::ImportError{
            {"bad_choice",
             fmt::format("The table has no cell in row {}. Correct --header-row.",
                         choices.header_row),
             Json::object(
                 {{"option", "header-row"}, {"value", std::to_string(choices.header_row)}})}};
    survey.range = block.range;
    auto below = block.range;
    below.first_row = std::exchange(below.last_row, sheets::kRowNumberMax) + 1;
    survey.has_cells_below = tables::Area{sheet.rows, below}.cells > 0;
    if (block.declared) survey.declared_name = block.declared->name;
    auto& import = survey.import;
    import.sheet = sheet.name;
    import.range = sheets::write_range(cells);
    const bool is_open =
        block.has_doubtful_header && choices.header_row == 0 && !choices.lacks_header;
    import.header_row = choose_header_row(named);
    import.lacks_header = import.header_row == 0;
    import.omitted_rows = tables::write_row_list(choose_omitted_rows(sheet, area, named, survey));
    import.headings = tables::write_row_list(list_own_headings(area, named));
    const auto table = std::make_shared<sheets::Sheet>(sheet);
    tables::select_table(*table, import);
    const bool needs_range = read_selected_rows(*table, survey);
    survey.cells = table;
    if (!import.headings.empty())
        survey.heading_column = survey.columns.size() - survey.link_columns - 1;
    const auto find_row = [&area](int number) {
        return *std::ranges::lower_bound(area.rows, number, {}, &sheets::Row::number);
    };
    const auto header = find_row(is_open ? block.header_row : import.header_row);
    if (is_open)
        survey.questions.push_back(
            block.rival_header_row == 0
                ? ask_for_header(header, block.range)
                : ask_which_header(header, find_row(block.rival_header_row), block.range));
    if (block.joined) survey.questions.push_back(ask_for_range(header, block.range, *block.joined));
    const bool has_all_names =
        tables::list_column_names(header).size() + survey.link_columns == survey.columns.size();
    if (is_alone && !needs_range && has_all_names && !import.lacks_header &&
        import.omitted_rows.empty() && import.headings.empty())
        import.range.clear();
}

tables::PicturedTable picture_table(const NamedBlock& named, const SheetSurvey& survey) {
    tables::PicturedTable table{{named.name, named.origin, named.block.range},
                                survey.import.header_row,
                                survey.row_numbers,
                                tables::parse_row_list("headings", survey.import.headings)};
    for (const auto& odd : survey.odd_rows)
        if (!named.choices.kept_rows.contains(odd.row) &&
            !named.choices.omitted_rows.contains(odd.row))
            table.doubts.emplace(odd.row, odd.remark);
    for (const auto& question : survey.questions)
        if (question.option == "header-row")
            table.doubts.emplace(named.block.header_row, question.remark);
    return table;
}

}  // namespace design
