// SPDX-License-Identifier: Apache-2.0
#include "published/listing.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "csv/table.hpp"
#include "published/words.hpp"
#include "registers/cell.hpp"
#include "registers/labels.hpp"
#include "registers/time_zone.hpp"
#include "registers/types/instant.hpp"

namespace published {

using base::Json;

namespace {

using Labels = std::map<std::string, std::string>;  // by MEMBER and by MEMBER=CHOICE

void add_step_labels(const std::string& member, const Labels& labels, Listing::Column& column) {
    if (!column.label.empty()) column.label += ": ";
    column.label += labels.contains(member) ? labels.at(member) : registers::write_in_words(member);
    for (const auto& [subject, text] : labels)
        if (subject.starts_with(member + '='))
            column.choices[subject.substr(member.size() + 1)] = text;
}

}  // namespace

Listing::Listing(const Publication& publication, const Extract& extract, const Selection& selection,
                 const Matches& matches)
    : selection_{selection},
      matches_{matches},
      title_{publication.view.name},
      zone_{text::find_time_zone(registers::read_time_zone(*publication.contract))} {
    const auto titles =
        registers::choose_labels(*publication.contract, "view:", selection.language);
    if (titles.contains(title_)) title_ = titles.at(title_);
    std::map<std::string, Labels> labels;  // by collection
    for (const auto& name : extract.columns.members) {
        Column column{.name = name, .kind = extract.columns.type_of(name).kind};
        for (const auto& step : publication.view.list_steps(name)) {
            if (!labels.contains(step.collection))
                labels[step.collection] = registers::choose_labels(
                    *publication.contract, step.collection + '.', selection.language);
            add_step_labels(step.name, labels.at(step.collection), column);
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
    const auto choice = column.choices.find(*value.string());
    return choice == column.choices.end() ? *value.string() : choice->second;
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
