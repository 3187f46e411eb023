// SPDX-License-Identifier: Apache-2.0
#include "tables/sheet_layout.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>

#include "client/files/file_arguments.hpp"
#include "tables/cell_checks.hpp"
#include "tables/layout/sheet_header.hpp"
#include "tables/layout/table_selection.hpp"
#include "tables/layout/total_words.hpp"
#include "text/normal_form.hpp"
#include "text/spellings.hpp"

namespace tables {

using base::Json;

namespace {

constexpr std::size_t kSampledRowsMax = 200;

/// Returns the cells that are not blank.
std::vector<std::string> list_filled_cells(sheets::Row row,
                                           std::size_t width = sheets::kColumnsMax) {
    std::vector<std::string> cells;
    for (std::size_t column = 0; column < std::min(row.size(), width); ++column)
        if (auto cell = text::clean(row[column].shown); !cell.empty())
            cells.push_back(std::move(cell));
    return cells;
}

/// Returns the fields for which the row has the name of a column.
std::set<std::string> list_named_fields(sheets::Row row, const ColumnNames& names,
                                        const ImportChoices& choices) {
    std::set<std::string> paths;
    for (const auto& cell : list_filled_cells(row)) {
        for (auto& path : names.find(cell).paths) paths.insert(std::move(path));
        if (!names.name_path().empty() && find_name_part(cell) == NamePart::family)
            paths.insert(names.name_path());
        for (const auto* values : {&choices.maps, &choices.joins})
            for (const auto& value : *values) {
                const auto equals = value.rfind('=');
                const auto end = values == &choices.joins ? value.find('+') : equals;
                if (!value.starts_with('#') &&
                    text::fold_name(value.substr(0, std::min(end, equals))) ==
                        text::fold_name(cell))
                    for (auto& path : names.find(value.substr(equals + 1)).paths)
                        paths.insert(std::move(path));
            }
    }
    return paths;
}

bool has_entered_cell(sheets::Row row, std::size_t width) {
    for (std::size_t column = 0; column < std::min(row.size(), width); ++column)
        if (row[column].is_entered()) return true;
    return false;
}

/// An id alone, or a row with another separator, is none.
bool looks_like_sentence(std::string_view cell) {
    return std::ranges::count(cell, ' ') > 1 &&
           cell.find_first_of(",;\t") == std::string_view::npos;
}

bool is_column_hint(const std::string& cell) {
    constexpr std::array kHints{"required", "optional", "text",     "number",  "date",
                                "yyyymmdd", "ddmmyyyy", "mmddyyyy", "ttmmjjjj"};
    return (cell.starts_with('(') && cell.ends_with(')')) ||
           std::ranges::contains(kHints, text::fold_name(cell));
}

bool requires_only_key(const client::ArgumentFields& fields) {
    return fields.description().takes_record() &&
           std::ranges::all_of(fields.fields(), [](const auto& field) {
               return !field.is_required || field.about.is_key;
           });
}

bool is_ruler_cell(const std::string& cell) {
    return cell.size() > 2 && cell.find_first_not_of("-=_`") == std::string::npos;
}

}  // namespace

HeaderPosition find_header(const sheets::Rows& rows, const client::ArgumentFields& fields,
                           const ImportChoices& choices) {
    const ColumnNames names{fields};
    const auto is_complete = [&fields](const std::set<std::string>& paths) {
        return !paths.empty() && std::ranges::all_of(fields.fields(), [&paths](const auto& field) {
            return !field.is_required || client::takes_files(field) || paths.contains(field.path);
        });
    };
    if (const auto number = choices.header_row; number != 0) {
        for (std::size_t index = 0; index < rows.size(); ++index)
            if (rows[index].number() == number)
                return {index, is_complete(list_named_fields(rows[index], names, choices))};
        throw ImportError{
            {"bad_choice", fmt::format("Row {} is empty. Correct --header-row.", number),
             Json::object({{"option", "header-row"}, {"value", std::to_string(number)}})}};
    }
    if (!choices.range.empty() || choices.lacks_header)
        return {0, is_complete(list_named_fields(rows[0], names, choices))};
    HeaderPosition best;
    std::pair<std::size_t, std::size_t> best_score;
    for (std::size_t index = 0; index < std::min(rows.size(), kTitleRowsMax); ++index) {
        const auto paths = list_named_fields(rows[index], names, choices);
        if (is_complete(paths)) {
            // Such a table would take the title `Boat` for a header.
            if (paths.size() > 1 || !requires_only_key(fields)) return {index, true};
            if (!best.is_complete) best = {index, true};
        }
        if (best.is_complete) continue;
        // A title has one cell.  One name can be chance, as in a row of data with `Mark`.
        const std::pair<std::size_t, std::size_t> score{
            paths.size() > 1 ? paths.size() : 0,
            std::min<std::size_t>(list_filled_cells(rows[index]).size(), 2)};
        if (score <= best_score) continue;
        best.index = index;
        best_score = score;
    }
    return best;
}

SheetLayout::SheetLayout(const sheets::Sheet& sheet, std::size_t header_index,
                         const ImportColumns& columns, const ImportChoices& choices)
    : sheet_{sheet},
      header_index_{header_index},
      columns_{columns},
      cells_max_{sheet.rows[header_index].size()},
      kept_rows_{parse_row_list("keep-rows", choices.kept_rows)} {
    for (std::size_t column = 0; column < columns.paths().size(); ++column)
        if (!columns.paths()[column].empty()) used_columns_.push_back(column);
    for (const auto& field : columns.fields().fields())
        if (const auto own = columns.columns_of(field.path); field.is_required && !own.empty())
            required_columns_.push_back(own[0]);
    if (choices.range.empty()) find_legend();
    find_usual_columns();
    require_usual_columns();
    if (choices.range.empty())
        skip_other_rows();
    else
        for (auto index = header_index + 1; index < sheet.rows.size(); ++index)
            body_.push_back(index);
    allow_trailing_separators();
    for (const auto index : body_)
        if (!lacks_required_cell(sheet.rows[index]))
            cells_min_ = std::min(cells_min_, sheet.rows[index].size());
    if (body_.empty())
        notes_.push_back({sheet.rows[header_index].number(),
                          {"no_rows", "The file has no rows below the names of the columns, so "
                                      "there is nothing to save."}});
    std::ranges::stable_sort(notes_, {}, &RowNote::row);
}

bool SheetLayout::takes_all_rows() const {
    return header_index_ + 1 + body_.size() == sheet_.rows.size() && summary_rows_.empty() &&
           other_header_row_ == 0;
}

void SheetLayout::skip_other_rows() {
    TotalRows totals{width_};
    for (std::size_t index = 0; index < sheet_.rows.size(); ++index)
        if (index != header_index_) classify(index, totals);
    if (!idle_rows_.empty())
        notes_.push_back(
            {idle_rows_[0],
             {"formula_rows",
              fmt::format("Rows that have only formulas are left out: {} from here on.",
                          idle_rows_.size()),
              Json::object({{"count", static_cast<std::int64_t>(idle_rows_.size())}})}});
    remove_footnotes();
    find_footnotes_with_separators();
    for (const int row : kept_rows_) summary_rows_.erase(row);
}

/// A legend has no names in the header, and an empty column parts it from the table.
void SheetLayout::find_legend() {
    const auto gap = columns_.header().size();
    std::optional<std::pair<int, std::size_t>> first;
    for (auto index = header_index_; index < sheet_.rows.size(); ++index) {
        const auto row = sheet_.rows[index];
        if (!text::clean(row[gap].shown).empty()) return;
        if (sheet_.format == sheets::Format::csv && row.size() > cells_max_) return;
        for (auto column = gap; !first && column < std::min(row.size(), width_); ++column)
            if (!text::clean(row[column].shown).empty()) first = {row.number(), column};
    }
    if (!first) return;
    width_ = gap;
    const auto cell = sheets::write_address(static_cast<std::uint64_t>(first->first),
                                            first->second - sheet_.link_columns);
    notes_.push_back(
        {first->first,
         {"beside_table", "The cells beside the table, from " + cell + " on, are left out.",
          Json::object({{"cell", cell}})}});
}

void SheetLayout::find_usual_columns() {
    std::vector<sheets::Row> sample;
    for (auto index = header_index_ + 1;
         index < std::min(sheet_.rows.size(), header_index_ + kSampledRowsMax); ++index)
        if (const auto row = sheet_.rows[index];
            list_filled_cells(row, width_).size() > 1 && has_entered_cell(row, width_))
            sample.push_back(row);
    for (std::size_t column = 0; column < columns_.header().size(); ++column) {
        const auto* field = columns_.fields().find(columns_.paths()[column]);
        if (field != nullptr && field->about.is_number) continue;  // a new record has none
        const auto is_filled = [column](sheets::Row row) { return !row[column].shown.empty(); };
        if (std::ranges::count_if(sample, is_filled) * 2 >= std::ssize(sample))
            usual_columns_.push_back(column);
    }
}

void SheetLayout::classify(std::size_t index, TotalRows& totals) {
    const auto row = sheet_.rows[index];
    const auto cells = list_filled_cells(row, width_);
    if (cells.empty()) return;
    if (index < header_index_) return skip(row, "title_row", "is above the names of the columns");
    if (kept_rows_.contains(row.number())) return body_.push_back(index);
    if (repeats_header(row))
        return skip(row, "repeated_header", "repeats the names of the columns");
    const bool has_gap = lacks_usual_cell(row);
    const bool repeats_title =
        header_index_ > 0 && has_gap && cells == list_filled_cells(sheet_.rows[0], width_);
    const bool has_hints = body_.empty() && (cells.size() > 1 || has_gap) &&
                           std::ranges::all_of(cells, is_column_hint);
    if (repeats_title || has_hints || std::ranges::all_of(cells, is_ruler_cell))
        return skip(row, "title_row", "belongs to a heading");
    const auto verdict = totals.classify(row, cells, has_gap);
    const bool is_doubtful = verdict == TotalRows::Verdict::doubtful;
    if (verdict != TotalRows::Verdict::total && has_only_idle_formulas(row))
        return idle_rows_.push_back(row.number());
    if (verdict == TotalRows::Verdict::total || (is_doubtful && lacks_required_cell(row)))
        return skip(row, "footer_row", "is a total");
    if (is_doubtful) summary_rows_.insert(row.number());
    if (other_header_row_ == 0 && is_other_header(cells)) other_header_row_ = row.number();
    body_.push_back(index);
}

/// Formulas were filled down if they give nothing, or if the row is blank wherever the last record
/// has an entered value.  Other rows of formulas are records, as in a plan of repayments.
bool SheetLayout::has_only_idle_formulas(sheets::Row row) const {
    if (has_entered_cell(row, width_)) return false;
    bool has_result = false;
    bool lacks_inputs = !body_.empty() && has_entered_cell(sheet_.rows[body_.back()], width_);
    for (std::size_t column = 0; column < std::min(row.size(), width_); ++column) {
        const auto cell = row[column];
        if (cell.shown.empty()) continue;
        has_result = has_result || (cell.value != "0" && cell.type != sheets::CellType::error);
        lacks_inputs = lacks_inputs && !sheet_.rows[body_.back()][column].is_entered();
    }
    return !has_result || lacks_inputs;
}

bool SheetLayout::lacks_usual_cell(sheets::Row row) const {
    return std::ranges::any_of(usual_columns_,
                               [row](std::size_t column) { return row[column].shown.empty(); });
}

bool SheetLayout::repeats_header(sheets::Row row) const {
    return !used_columns_.empty() && std::ranges::all_of(used_columns_, [&](std::size_t column) {
        const auto cell = text::clean(row[column].shown);
        return cell == columns_.header()[column] ||
               (used_columns_.size() > 1 &&
                columns_.names().find(cell).paths == std::vector{columns_.paths()[column]});
    });
}

bool SheetLayout::is_other_header(std::vector<std::string> cells) const {
    // This spares most rows of data the search.
    std::erase_if(cells,
                  [](const auto& cell) { return cell.find_first_of("0123456789") != cell.npos; });
    if (cells.size() < 2) return false;
    std::set<std::string> paths;
    std::set<std::string> certain_paths;  // a translation, such as `Mark`, can be a value by chance
    for (const auto& cell : cells) {
        const auto meaning = columns_.names().find(cell);
        paths.insert(meaning.paths.begin(), meaning.paths.end());
        if (meaning.rank >= ColumnNames::kPlainRank) certain_paths.insert(meaning.paths.front());
        for (const auto column : used_columns_)
            if (cell == columns_.header()[column]) certain_paths.insert(columns_.paths()[column]);
    }
    if (certain_paths.size() >= 2) return true;
    paths.merge(certain_paths);
    return paths.size() >= std::max<std::size_t>(required_columns_.size(), 2);
}

/// A table that requires only its key does not say what a whole record looks like, so the file
/// does.
void SheetLayout::require_usual_columns() {
    if (!requires_only_key(columns_.fields())) return;
    for (const auto column : usual_columns_)
        if (!columns_.paths()[column].empty() && !std::ranges::contains(required_columns_, column))
            required_columns_.push_back(column);
}

bool SheetLayout::lacks_required_cell(sheets::Row row) const {
    return std::ranges::any_of(required_columns_, [row](std::size_t column) {
        return text::clean(row[column].shown).empty();
    });
}

void SheetLayout::remove_footnotes() {
    auto first = body_.size();  // of the rows at the end that have one cell
    while (first > 0 && lacks_usual_cell(sheet_.rows[body_[first - 1]]) &&
           list_filled_cells(sheet_.rows[body_[first - 1]], width_).size() == 1)
        --first;
    if (first == 0) return;
    auto kept = first;
    for (auto at = first; at < body_.size(); ++at) {
        const auto row = sheet_.rows[body_[at]];
        const auto cell = text::clean(row[0].shown);
        const auto above = sheet_.rows[body_[kept - 1]];
        const bool continues_table = above.number() + 1 == row.number() &&
                                     looks_like_sentence(above[0].shown) &&
                                     !summary_rows_.contains(above.number());
        const bool is_footnote =
            begins_like_remark(cell) || (looks_like_sentence(cell) && !continues_table);
        if (is_footnote && lacks_required_cell(row) && !kept_rows_.contains(row.number())) {
            skip(row, "footer_row", "is a footnote");
            continue;
        }
        if (is_footnote) summary_rows_.insert(row.number());
        body_[kept++] = body_[at];
    }
    body_.resize(kept);
}

/// `Source: registry, March, draft` and `Prepared by, Jane, Registrar` fill three columns.  No id
/// of the table looks like their first.
void SheetLayout::find_footnotes_with_separators() {
    const auto* first =
        columns_.paths().empty() ? nullptr : columns_.fields().find(columns_.paths()[0]);
    if (first == nullptr || first->steps.back() != "id") return;
    const auto id_of = [this](std::size_t index) {
        return text::clean(sheet_.rows[index][0].shown);
    };
    const auto has_digit = [&](std::size_t index) {
        return id_of(index).find_first_of("0123456789") != std::string::npos;
    };
    const auto first_word = std::ranges::find_if_not(body_, has_digit);
    const bool are_ids_numbered = std::none_of(first_word, body_.end(), has_digit);
    const auto is_remark = [&](std::size_t index) {
        const auto id = id_of(index);
        if (!id.contains(' ')) return id.ends_with(':');
        return begins_like_remark(id) || (are_ids_numbered && !has_digit(index));
    };
    const auto begin = std::ranges::find_if(body_, is_remark);
    if (begin == body_.begin() || !std::all_of(begin, body_.end(), is_remark)) return;
    for (auto index = begin; index != body_.end(); ++index)
        summary_rows_.insert(sheet_.rows[*index].number());
}

/// Some programs end each row with a separator, except the header.  A stray separator inside each
/// row looks the same, but only if the last column is empty in each row.  So this column must be
/// one in which the moved cell of its neighbour would be noticed, or which is never empty.
void SheetLayout::allow_trailing_separators() {
    if (body_.size() < 2 || columns_.paths().empty()) return;
    const auto* last = columns_.fields().find(columns_.paths().back());
    if (last == nullptr) return;
    const Json* type = last->schema.find("type");
    const bool is_filled =
        last->is_required || std::ranges::contains(required_columns_, columns_.paths().size() - 1);
    if (!is_filled && !last->is_date() && type != nullptr && *type == Json{"string"}) return;
    const auto size = sheet_.rows[body_[0]].size();
    if (std::ranges::all_of(body_, [&](auto index) { return sheet_.rows[index].size() == size; }))
        cells_max_ = std::max(cells_max_, size);
}

void SheetLayout::skip(sheets::Row row, const char* code, const char* what) {
    notes_.push_back({row.number(), {code, fmt::format("The row {}, and is left out.", what)}});
}

std::optional<Remark> SheetLayout::find_fault(sheets::Row row) const {
    if (other_header_row_ != 0 && row.number() >= other_header_row_)
        return Remark{"other_header",
                      fmt::format("Row {} names the columns differently. Import the rows from "
                                  "there on as a file of their own.",
                                  other_header_row_),
                      Json::object({{"row", other_header_row_}})};
    const auto named = columns_.header().size();
    const bool is_csv = sheet_.format == sheets::Format::csv;
    bool has_surplus = is_csv && row.size() > cells_max_;
    for (auto column = named; column < std::min(row.size(), width_) && !has_surplus; ++column)
        has_surplus = !text::clean(row[column].shown).empty();
    if (has_surplus)
        return Remark{
            "too_many_cells",
            fmt::format("The row has more cells than the header: {} cells under {} names. {}",
                        row.size(), named,
                        is_csv ? "Put quotes around text that contains the separator, and end the "
                                 "row as the header ends."
                               : "Give each column a name, or remove the other cells."),
            Json::object({{"cells", static_cast<std::int64_t>(row.size())},
                          {"columns", static_cast<std::int64_t>(named)}})};
    if (auto remark = find_stray_separator(row); remark && row.size() > cells_min_) return remark;
    if (summary_rows_.contains(row.number()))
        return Remark{"summary_row", "The row looks like a total or a footnote. Remove it. If it "
                                     "is a record, save it with `jotchain submit`."};
    return std::nullopt;
}

std::optional<Remark> SheetLayout::find_stray_separator(sheets::Row row) const {
    const auto& cells = sheet_.spaced_cells;
    const auto found = std::ranges::lower_bound(cells, std::pair{row.number(), std::size_t{0}});
    if (found == cells.end() || found->first != row.number()) return std::nullopt;
    const auto column = found->second;
    // Without a further cell, the row would have lacked a required one.
    if (column >= columns_.paths().size() || required_columns_.empty() ||
        row.size() <= std::ranges::max(required_columns_) + 1)
        return std::nullopt;
    const auto* before = columns_.fields().find(columns_.paths()[column - 1]);
    if (before == nullptr || before->is_date() || row[column].shown.empty() ||
        has_only_digits(row[column - 1].shown))
        return std::nullopt;
    return Remark{"stray_separator",
                  before->path +
                      " may go on in the next cell, which begins with a space. Put quotes around "
                      "text that contains the separator, or remove the space.",
                  Json::object({{"field", before->path}}), column};
}

/// If a stray quote opens in this column, the first line of the cell has the rest of its row, and
/// a later line has the beginning of another row.
bool SheetLayout::may_hide_rows(sheets::Row row, std::size_t column) const {
    if (sheet_.format != sheets::Format::csv || required_columns_.empty()) return false;
    const auto last = std::ranges::max(required_columns_);
    const auto cell = row[column].shown;
    std::size_t first_line = 0;
    std::size_t later_line = 0;  // the most separators in one
    for (std::size_t at = 0, end = 0; at <= cell.size(); at = end + 1) {
        end = std::min(cell.find_first_of("\r\n", at), cell.size());
        std::size_t count = 0;
        for (auto index = at; index < end; ++index)  // `Hall, gate B` is prose
            if (cell[index] == sheet_.separator &&
                (sheet_.has_spaced_rows || !cell.substr(index + 1).starts_with(' ')))
                ++count;
        if (at == 0)
            first_line = count;
        else
            later_line = std::max(later_line, count);
    }
    const bool is_short =
        row.size() < columns_.header().size();  // the quote ends in a later column
    return (is_short || first_line + column >= last) && later_line >= std::min(column, last);
}

}  // namespace tables
