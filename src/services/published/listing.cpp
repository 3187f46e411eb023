// SPDX-License-Identifier: Apache-2.0
#include "published/listing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <set>
#include <utility>

#include "contract/formats.hpp"
#include "csv/table.hpp"
#include "published/words.hpp"
#include "registers/cell.hpp"
#include "registers/labels.hpp"
#include "registers/types/instant.hpp"
#include "zones/zones.hpp"

namespace published {

using base::Json;

namespace {

constexpr std::array kMonthNames{"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                 "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

}  // namespace

Listing::Listing(const Publication& publication, const Extract& extract, const Selection& selection,
                 const Matches& matches)
    : selection_{selection},
      matches_{matches},
      title_{publication.view.name},
      zone_{zones::find(publication.contract->time_zone)} {
    if (const auto* view = publication.contract->find_view(publication.view.collection, title_))
        title_ = view->labels.choose(selection.language, title_);
    std::multiset<std::string> labels;
    std::vector<std::string> records;  // by column: what its linked record is called
    for (const auto& shown : extract.table.columns) {
        Column column{.name = shown.name,
                      .kind = shown.type.kind,
                      .choices = shown.choices,
                      .has_pictures = extract.picture_columns.contains(shown.name)};
        const auto steps = publication.view.list_steps(shown.name);
        for (const auto& step : steps) {
            column.label = publication.find_column(step).labels.choose(
                selection.language, registers::write_in_words(step.name));
            column.csv_header += (column.csv_header.empty() ? "" : ": ") + column.label;
        }
        labels.insert(column.label);
        records.push_back(steps.size() == 1 ? ""
                                            : publication.contract->table(steps.back().collection)
                                                  .name_record(selection.language));
        columns_.push_back(std::move(column));
    }
    for (std::size_t i = 0; i < columns_.size(); ++i)
        if (labels.count(columns_[i].label) > 1 && !records[i].empty())
            columns_[i].label.insert(0, records[i] + ": ");
    labels.clear();
    for (const auto& column : columns_) labels.insert(column.label);
    // Two references can lead to the same table.
    for (auto& column : columns_)
        if (labels.count(column.label) > 1) column.label = column.csv_header;
}

std::string Listing::localise(const Column& column, std::string cell) const {
    const auto& words = choose_words(selection_.language);
    if (column.kind == &registers::kDecimalType)
        std::ranges::replace(cell, '.', words.decimal_mark);
    const bool is_time = column.kind == &registers::kInstantType;
    if ((!is_time && column.kind != &registers::kDateType) ||
        !contract::parse_date(cell.substr(0, 10)))
        return cell;
    const auto month = cell.substr(5, 2);
    auto day = fmt::format(fmt::runtime(words.date), cell.substr(0, 4), month, cell.substr(8, 2),
                           kMonthNames.at(std::stoul(month) - 1), std::stoi(cell.substr(8, 2)));
    if (!is_time || cell.size() < 20) return day;
    // Without the offset, an hour of the night in which the clocks go back would be ambiguous.
    return fmt::format("{} {} UTC{}", day, cell.substr(11, cell.substr(17, 2) == "00" ? 5 : 8),
                       cell.ends_with('Z') ? "" : cell.substr(19));
}

std::string Listing::write_cell(const Column& column, const Json& value) const {
    const auto& words = choose_words(selection_.language);
    if (const auto* flag = value.boolean()) return std::string{*flag ? words.yes : words.no};
    if (const auto* number = value.integer()) return std::to_string(*number);
    if (value.string() == nullptr) return {};
    if (column.kind == &registers::kInstantType)
        return registers::write_in_zone(*value.string(), zone_);
    return registers::label_choice(column.choices, *value.string(), selection_.language);
}

std::vector<std::string> Listing::write_cells(const Row& row) const {
    std::vector<std::string> cells(columns_.size());
    for (std::size_t i = 0; i < cells.size(); ++i)
        cells[i] = localise(columns_[i], write_cell(columns_[i], row.values[i]));
    return cells;
}

std::string Listing::write_csv() const {
    std::vector<std::string> header(columns_.size());
    std::ranges::transform(columns_, header.begin(), &Column::csv_header);
    auto text = std::string{csv::kByteOrderMark} + csv::write_row(header);
    for (const Row* row : matches_.rows) {
        std::vector<std::string> cells(columns_.size());
        for (std::size_t i = 0; i < cells.size(); ++i)
            cells[i] = registers::escape_mark(write_cell(columns_[i], row->values[i]));
        text += csv::write_row(cells);
    }
    return text;
}

Json Listing::describe() const {
    Json::Array header;
    header.reserve(columns_.size());
    for (const auto& column : columns_)
        header.push_back(Json::object({{"label", column.label}, {"name", column.name}}));
    Json::Array records;
    for (const Row* row : matches_.cut_page(selection_)) {
        Json& record = records.emplace_back(Json::object());
        for (std::size_t i = 0; i < columns_.size(); ++i)
            record.set(columns_[i].name, row->values[i]);
    }
    auto answer = Json::object({{"columns", std::move(header)},
                                {"page", selection_.page},
                                {"pages", matches_.pages},
                                {"title", title_},
                                {"total", std::ssize(matches_.rows)}});
    answer.set("records", std::move(records));
    return answer;
}

Json::Array Listing::describe_cells() const {
    Json::Array rows;
    for (const Row* row : matches_.cut_page(selection_)) {
        const auto cells = write_cells(*row);
        rows.emplace_back(Json::Array(cells.begin(), cells.end()));
    }
    return rows;
}

}  // namespace published
