// SPDX-License-Identifier: Apache-2.0
#include "published/listing.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "csv/table.hpp"
#include "published/words.hpp"
#include "registers/cell.hpp"
#include "registers/labels.hpp"
#include "registers/types/instant.hpp"

namespace published {

using base::Json;

Listing::Listing(const Publication& publication, const Extract& extract, const Selection& selection,
                 const Matches& matches)
    : selection_{selection},
      matches_{matches},
      title_{publication.view.name},
      zone_{text::find_time_zone(publication.contract->time_zone)} {
    if (const auto* view = publication.contract->find_view(publication.view.collection, title_))
        title_ = view->labels.choose(selection.language, title_);
    for (const auto& shown : extract.table.columns) {
        Column column{.name = shown.name,
                      .kind = shown.type.kind,
                      .choices = shown.choices,
                      .has_pictures = extract.picture_columns.contains(shown.name)};
        for (const auto& step : publication.view.list_steps(shown.name)) {
            if (!column.label.empty()) column.label += ": ";
            column.label += publication.find_column(step).labels.choose(
                selection.language, registers::write_in_words(step.name));
        }
        columns_.push_back(std::move(column));
    }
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
        cells[i] = write_cell(columns_[i], row.values[i]);
    return cells;
}

std::string Listing::write_csv() const {
    std::vector<std::string> header(columns_.size());
    std::ranges::transform(columns_, header.begin(), &Column::label);
    auto text = std::string{csv::kByteOrderMark} + csv::write_row(header);
    for (const Row* row : matches_.rows) {
        auto cells = write_cells(*row);
        for (auto& cell : cells) cell = registers::escape_mark(std::move(cell));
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
