// SPDX-License-Identifier: Apache-2.0
#include "published/listing.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "csv/table.hpp"
#include "published/words.hpp"
#include "registers/labels.hpp"

namespace published {

using base::Json;

Listing::Listing(const Publication& publication, const Extract& extract, const Selection& selection,
                 const Matches& matches)
    : selection_{selection},
      matches_{matches},
      labels_{registers::choose_labels(*publication.contract, publication.view.collection + '.',
                                       selection.language)},
      title_{publication.view.name} {
    const auto titles =
        registers::choose_labels(*publication.contract, "view:", selection.language);
    if (titles.contains(title_)) title_ = titles.at(title_);
    for (const auto& name : extract.columns.members)
        columns_.push_back(
            {name, labels_.contains(name) ? labels_.at(name) : registers::write_in_words(name),
             extract.columns.type_of(name).kind});
}

std::string Listing::write_cell(const Column& column, const Json& value) const {
    const auto& words = choose_words(selection_.language);
    if (const auto* flag = value.boolean()) return std::string{*flag ? words.yes : words.no};
    if (const auto* number = value.integer()) return std::to_string(*number);
    if (value.string() == nullptr) return {};
    const auto choice = labels_.find(column.name + '=' + *value.string());
    return choice == labels_.end() ? *value.string() : choice->second;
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
    for (const Row* row : matches_.rows) text += csv::write_row(write_cells(*row));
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
