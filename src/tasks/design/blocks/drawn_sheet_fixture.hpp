// SPDX-License-Identifier: Apache-2.0
// Draws a sheet from a seed: known records, and around them what people put into sheets.
#pragma once
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include "design/workbook_fixture.hpp"
#include "sheets/references.hpp"

namespace design {

class DrawnSheet {
  public:
    DrawnSheet(unsigned seed, bool is_clean) : random_{seed}, is_clean_{is_clean} {
        draw_columns();
        std::vector<Line> lines(3 + below(below(3) == 0 ? 40 : 8));
        for (std::size_t index = 0; index < lines.size(); ++index)
            lines[index] = draw_record(index);
        has_gap_ = lines.size() > 2 * kRecordsAboveGap && wants(4);
        for (std::size_t at = 0; has_gap_ && at < columns_.size(); ++at)
            if (columns_[at].content == Content::amount)
                lines[kRecordsAboveGap][at] = pick({"", "to come"});
        if (wants(3)) add_above();
        has_header = !wants(12);
        if (has_header && wants(8)) add_form_lines();
        const auto top = table.size();
        header_row = static_cast<int>(top) + 1;
        if (has_header) add(map_columns([](const Column& column) { return column.name; }));
        if (has_header && columns_.size() > 2 && wants(10)) add_column_numbers();
        if (has_header && wants(4)) add_units();
        if (has_header && wants(4)) add_total(lines, table.size() + 2);
        add_records(lines);
        if (wants(3)) add_total(lines, static_cast<std::size_t>(records[0]));
        if (wants(3)) add_below();
        if (wants(4))
            add_side_table(top);
        else if (has_header && wants(8))
            add_touching_calculation();
    }

    /// Without formulas, a sheet is written as CSV.
    [[nodiscard]] std::string write_file() const {
        return is_csv_ ? write_text() : make_workbook({{"List", table}});
    }

    [[nodiscard]] std::string write_text() const {
        const auto width = std::ranges::max(table, {}, &Line::size).size();
        std::string text;
        for (auto line : table) {
            line.resize(width);
            text += fmt::format("{}\n", fmt::join(line, ";"));
        }
        return text;
    }

    [[nodiscard]] std::size_t last_column() const { return margin_ + columns_.size() - 1; }

    /// Gives the last record the first cell of the one before it.
    void repeat_id() {
        const auto row = static_cast<std::size_t>(records.back()) - 1;
        table[row][margin_] = table[row - 1][margin_];
    }

    Table table;
    std::vector<int> records;  // the numbers of their rows
    bool has_header = true;
    int header_row = 0;

  private:
    using Line = std::vector<std::string>;
    /// The record after the empty row has words for its amounts, as a header would.
    static constexpr std::size_t kRecordsAboveGap = 4;
    enum class Content : std::uint8_t {
        code,
        count,
        day,
        citizen,
        person,
        team,
        remark,
        amount,
        doubled
    };
    struct Column {
        Content content;
        std::string name;
    };

    std::size_t below(std::size_t end) { return random_() % end; }
    bool wants(std::size_t odds) { return !is_clean_ && below(odds) == 0; }
    std::string pick(const Line& texts) { return texts[below(texts.size())]; }
    [[nodiscard]] std::string write_number(std::size_t value) const {
        return (is_csv_ ? "" : "=") + std::to_string(value);
    }

    template <class Make>
    Line map_columns(Make make) {
        Line line;
        for (const auto& column : columns_) line.push_back(make(column));
        return line;
    }

    void add(Line line) {
        line.insert(line.begin(), margin_, "");
        table.push_back(std::move(line));
    }

    void draw_columns() {
        using enum Content;
        const std::array<Column, 4> ids{
            {{code, "Card"}, {count, "No."}, {day, "Day"}, {citizen, "Citizen ID"}}};
        if (below(4) > 0) columns_.push_back(ids.at(below(ids.size())));
        columns_.push_back({person, "Member"});
        if (columns_.size() == 2 && below(4) == 0) std::swap(columns_[0], columns_[1]);
        if (below(3) > 0) columns_.push_back({team, "Team"});
        for (std::size_t at = 0, end = 1 + below(4); at < end; ++at)
            columns_.push_back({amount, std::array{"Fee", "Gift", "Hours", "Miles"}.at(at)});
        if (!is_csv_ && below(3) == 0) columns_.push_back({doubled, "Twice"});
        if (below(2) == 0) columns_.push_back({remark, "Remark"});
    }

    std::string draw_value(Content content, std::size_t index) {
        switch (content) {
            case Content::code: return fmt::format("K-{}", 98 + index);
            case Content::count: return write_number(index + 1);
            case Content::day:
                return is_csv_ ? fmt::format("2027-03-{:02}", 1 + (index / 2))
                               : fmt::format("={} day", 46'000 + (index / 2));
            case Content::citizen: {
                const auto born = below(900'000);
                return fmt::format("{}-{:04}", 100'000 + born, below(10'000));
            }
            case Content::person: {
                const auto first = pick({"Ann", "Bo", "Ömer", "Ida", "Max", "Lea", "Jean-Luc"});
                return first + ' ' +
                       pick({"Lee", "Berg", "Dahl", "Pohl", "Kraft", "Ebert", "van Dam"});
            }
            case Content::team: return pick({"Rowing", "Sailing", "Chess"});
            case Content::remark: return pick({"", "", "", "", "paid late", "ask again (May)"});
            case Content::amount: return write_number(11 + below(900)) + currency_;
            case Content::doubled: break;
        }
        return {};
    }

    /// A clean sheet has incomplete records too: they lack an amount or, if they have an id, much
    /// more.
    Line draw_record(std::size_t index) {
        auto line =
            map_columns([&](const Column& column) { return draw_value(column.content, index); });
        if (index < 2 || below(6) > 0) return line;
        const auto first =
            std::ranges::find(columns_, Content::amount, &Column::content) - columns_.begin();
        line[static_cast<std::size_t>(first)] = pick({"", "", "-", "open"});
        if (columns_[0].content != Content::person && below(2) == 0)
            std::fill(line.begin() + 2, line.end(), "");
        return line;
    }

    static std::size_t read_amount(const std::string& cell) {
        const auto digits = cell.find_first_of("0123456789");
        return digits == std::string::npos ? 0 : std::stoul(cell.substr(digits));
    }

    void add_records(const std::vector<Line>& lines) {
        const bool has_groups = lines.size() > 6 && wants(4);
        const bool has_headings = has_groups && has_header && below(2) == 0;
        for (auto line : lines) {
            if (has_groups && records.size() % 4 == 0) {
                if (!records.empty()) add({});
                if (has_headings) add({pick({"Juniors", "Former members", "Spring 2027"})});
            } else if (has_gap_ && records.size() == kRecordsAboveGap) {
                add({});
            }
            for (std::size_t at = 0; at < line.size(); ++at)
                if (columns_[at].content == Content::doubled)
                    line[at] = fmt::format(
                        "{}*2=>{}", sheets::write_address(table.size() + 1, margin_ + at - 1),
                        2 * read_amount(line[at - 1]));
            add(line);
            records.push_back(static_cast<int>(table.size()));
        }
    }

    void add_above() {
        add({pick({"Members of the club", "2027", "Dues"})});
        if (below(2) == 0) add({"Kept by:", "Ute Roth"});
        if (below(2) == 0) add({});
    }

    /// They are as wide as the table, and touch it.
    void add_form_lines() {
        for (Line line :
             {Line{"Leader", "Uma Kest", "Depot", "North", "Season", "Autumn"},
              Line{"Period", "September", "Approved by", "Vic Tarn", "Place", "Quay"}}) {
            line.resize(std::min(line.size(), columns_.size()));
            add(line);
            if (below(2) == 0) return;
        }
    }

    void add_column_numbers() {
        std::size_t count = 0;
        add(map_columns([&](const Column&) { return write_number(++count); }));
    }

    /// It begins beside the last record, and ends below the table.
    void add_touching_calculation() {
        auto row = static_cast<std::size_t>(records.back()) - 1;
        if (table.size() > row + 1) return;
        for (const char* label : {"Takings", "Hall", "Surplus"}) {
            table.resize(std::max(table.size(), row + 1));
            table[row].resize(last_column() + 1);
            table[row].push_back(label);
            table[row++].push_back(write_number(1 + below(500)));
        }
    }

    void add_units() {
        const auto unit = pick({"(kg)", "EUR", "in €", "[h]"});
        auto line = map_columns(
            [&](const Column& column) { return column.content == Content::amount ? unit : ""; });
        line[0] = pick({"", "Unit"});
        add(line);
    }

    void add_total(const std::vector<Line>& lines, std::size_t first_row) {
        const bool has_formulas = !is_csv_ && below(3) > 0;
        const auto last_row = records.empty() ? 500 : table.size();
        if (!records.empty() && below(3) == 0) add({});
        Line line(columns_.size());
        line[0] = pick({"", "Total", "All teams", "Yhteensä", "Summe:"});
        for (std::size_t at = 0; at < line.size(); ++at) {
            if (columns_[at].content != Content::amount) continue;
            std::size_t sum = 0;
            for (const auto& record : lines) sum += read_amount(record[at]);
            const auto range =
                sheets::write_range({first_row, last_row, margin_ + at, margin_ + at});
            line[at] = has_formulas ? fmt::format("SUM({})=>{}", range, sum) : write_number(sum);
        }
        add(line);
    }

    void add_below() {
        const auto kind = below(4);
        if (kind > 0) add({});
        if (kind < 2)
            return add({pick(
                {"* paid in cash", "Source: the office", "Ask Ute before you change anything"})});
        if (kind == 2) {
            for (const char* unit : {"per litre", "per month", "per year"})
                add({"", write_number(below(500)), unit});
            return;
        }
        add({"Door", "Keys"});
        for (const char* door : {"Gate", "Shed"}) add({door, write_number(1 + below(9))});
    }

    void add_side_table(std::size_t top) {
        top += below(2);
        Table side{{"Holiday", "Days"}, {"Easter", write_number(4)}, {"May Day", write_number(1)}};
        if (below(2) == 0) side.push_back({"New Year", write_number(2)});
        table.resize(std::max(table.size(), top + side.size()));
        for (const auto& line : side) {
            table[top].resize(std::max(last_column(), margin_ + 2) + 2);
            table[top].insert(table[top].end(), line.begin(), line.end());
            ++top;
        }
    }

    std::mt19937 random_;
    bool is_clean_;
    bool has_gap_ = false;
    bool is_csv_ = below(3) == 0;
    std::string currency_ = below(4) == 0 ? " €" : "";
    std::size_t margin_ = below(4) / 3;
    std::vector<Column> columns_;
};

}  // namespace design
