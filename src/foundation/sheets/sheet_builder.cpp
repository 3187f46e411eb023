// SPDX-License-Identifier: Apache-2.0
#include "sheets/sheet_builder.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sheets/refusals.hpp"
#include "text/normal_form.hpp"

namespace sheets {

namespace {

constexpr std::size_t kMergesMax = 1'000'000;
constexpr std::size_t kDropDownsMax = 1'000'000;  // one for each column of each range
constexpr int kRefusedSheetsMax = 3;  // each can take as long as a sheet of the largest size

std::string cut_for_choice(std::string_view text, std::size_t size) {
    if (text.size() <= size) return std::string{text};
    while (size > 0 && (text[size] & 0xC0) == 0x80) --size;
    return std::string{text.substr(0, size)};
}

/// Returns the address of `HYPERLINK("address","text")`, unless the formula computes it.
std::string_view find_linked_address(std::string_view formula) {
    constexpr std::string_view kCall = "HYPERLINK(\"";
    if (formula.starts_with("of:=")) formula.remove_prefix(4);
    if (!formula.starts_with(kCall)) return {};
    formula.remove_prefix(kCall.size());
    const auto address = formula.substr(0, formula.find('"'));
    return formula.find_first_of(",;)", address.size()) == address.size() + 1 ? address : "";
}

/// A merged cell shows its value in all of its rows, and hides what its other cells contain.
void apply_merges(std::vector<CellRange> merges, Sheet& sheet) {
    std::ranges::sort(merges, {}, &CellRange::first_row);
    struct Cover {
        std::uint64_t last_row = 0;
        Cell cell;
    };
    std::array<Cover, kColumnsMax> covers{};
    std::size_t width = 0;
    auto next = merges.begin();
    Rows rows;
    for (std::size_t index = 0; index < sheet.rows.size(); ++index) {
        const auto row = sheet.rows[index];
        const auto number = static_cast<std::uint64_t>(row.number());
        for (; next != merges.end() && next->first_row <= number; ++next) {
            const auto end = std::min<std::size_t>(next->last_column + 1, kColumnsMax);
            for (auto column = next->first_column; column < end; ++column) {
                const bool is_source = next->first_row == number && column == next->first_column;
                covers.at(column) = {next->last_row, is_source ? row[column] : Cell{}};
            }
            width = std::max<std::size_t>(width, next->first_column + 1);
        }
        bool is_filled = false;
        for (std::size_t column = 0; column < std::max(width, row.size()); ++column) {
            const auto own = row[column];
            const auto& cell = covers.at(column).last_row >= number ? covers.at(column).cell : own;
            is_filled = is_filled || (!cell.shown.empty() && cell.shown != own.shown);
            rows.add_cell(row.number(), column, cell);
        }
        rows.end_row(row.number(), 0, row.is_hidden());
        if (is_filled) sheet.merged_rows.push_back(row.number());
    }
    sheet.rows = std::move(rows);
}

}  // namespace

void append_to_cell(std::string& text, std::string_view piece) {
    if (text.size() + piece.size() > kCellBytesMax)
        throw Refusal{"too_large", "A cell has more than 1 MiB of text. Shorten it."};
    text += piece;
}

SheetBuilder::SheetBuilder(Format format, std::string wanted) : wanted_{std::move(wanted)} {
    sheet_.format = format;
}

int SheetBuilder::rank_sheet(const std::string& name, bool is_hidden) const {
    if (wanted_.empty()) return is_hidden ? 1 : 2;
    if (name == wanted_) return 3;
    if (text::clean(name) == text::clean(wanted_)) return 2;
    return !is_hidden && wanted_ == std::to_string(visible_count_) ? 1 : 0;
}

void SheetBuilder::begin_sheet(std::string name, bool is_hidden) {
    if (++sheet_count_ > kSheetsMax) refuse_size(kSheetsMax, "sheets");
    if (!is_hidden) ++visible_count_;
    name = cut_for_choice(name, 400);
    const int rank = rank_sheet(name, is_hidden);
    const bool is_better = rank > best_.rank || (rank == best_.rank && best_.refusal);
    current_ = {{std::move(name), is_hidden, {}}, is_better ? rank : 0};
}

bool SheetBuilder::needs_rows() const {
    return !current_.has_first_row || (current_.rank > 0 && !current_.refusal);
}

void SheetBuilder::keep_refusal(const Refusal& refusal) {
    current_.refusal = {refusal.code, "Sheet \"" + current_.choice.name + "\": " + refusal.message};
    current_.rows = {};
    if (++refusal_count_ > kRefusedSheetsMax) throw Refusal{*current_.refusal};
}

void SheetBuilder::add_cell(std::uint64_t row, std::uint64_t column, const Cell& cell) {
    if (cell.shown.empty() || !needs_rows()) return;
    if (row > kRowNumberMax) refuse_size(kRowNumberMax, "rows, counting the empty ones");
    const bool is_in_order = current_.next_column == 0
                                 ? row > current_.row
                                 : row == current_.row && column >= current_.next_column;
    if (!is_in_order) refuse_damaged("its cells are not in order");
    current_.row = row;
    current_.next_column = column + 1;
    if (!current_.has_first_row && current_.choice.first_row.size() < 8)
        current_.choice.first_row.push_back(cut_for_choice(cell.shown, 100));
    if (current_.rank == 0 || current_.refusal) return;
    try {
        current_.rows.add_cell(static_cast<int>(row), column, cell);
    } catch (const Refusal& refusal) {
        keep_refusal(refusal);
    }
}

void SheetBuilder::add_formula(std::uint64_t row, std::uint64_t column, std::string_view text) {
    if (text.empty() || current_.rank == 0 || column >= kColumnsMax || row > kRowNumberMax) return;
    if (const auto address = find_linked_address(text); !address.empty())
        return add_link({row, row, column, column}, address);
    auto cut = cut_for_choice(text, kFormulaBytesMax);
    std::pair key{column, move_formula(cut, static_cast<std::int64_t>(kRowNumberMax - row), 0)};
    auto& known = current_.formulas[column];
    const auto number = static_cast<int>(row);
    if (const auto same = current_.formula_indexes.find(key);
        same != current_.formula_indexes.end()) {
        auto& rows = known[same->second].rows;
        if (number > rows.back() && rows.size() < kRowsMax + kOtherRowsMax) rows.push_back(number);
    } else if (known.size() < kColumnFormulasMax) {
        current_.formula_indexes.emplace(std::move(key), known.size());
        known.push_back({number, std::move(cut), {number}});
    }
}

void SheetBuilder::end_row(bool is_hidden) {
    if (std::exchange(current_.next_column, 0) == 0) return;
    current_.has_first_row = true;
    try {
        current_.rows.end_row(static_cast<int>(current_.row), 0, is_hidden);
    } catch (const Refusal& refusal) {
        keep_refusal(refusal);
    }
}

void SheetBuilder::hide_columns(std::uint64_t first, std::uint64_t count) {
    if (first >= kColumnsMax || count == 0) return;
    const auto all = ~std::bitset<kColumnsMax>{};
    current_.hidden_columns |= all >> (kColumnsMax - std::min(count, kColumnsMax)) << first;
}

void SheetBuilder::merge(const CellRange& range) {
    if (current_.rank == 0 || range.first_column >= kColumnsMax) return;
    if (current_.merges.size() == kMergesMax) refuse_size(kMergesMax, "merged cells");
    current_.merges.push_back(range);
}

void SheetBuilder::add_extra(Extra kind, const std::optional<CellRange>& place) {
    current_.extras[kind].add(place);
}

void SheetBuilder::add_link(const CellRange& range, std::string_view address) {
    if (current_.rank == 0) return;
    const bool fits = address.size() <= kLinkBytesMax && current_.links.size() < kLinksMax &&
                      current_.link_bytes + address.size() <= kAllLinksBytesMax &&
                      range.first_row <= kRowNumberMax;
    const bool is_kept =
        fits && !address.empty() && !address.starts_with('#') &&
        current_.links.try_emplace({static_cast<int>(range.first_row), range.first_column}, address)
            .second;
    if (is_kept) current_.link_bytes += address.size();
    if (!is_kept || range.last_row > range.first_row) add_extra(Extra::link, range);
}

void SheetBuilder::add_drop_down(const CellRange& range, std::string_view source) {
    if (current_.rank == 0) return;
    if (source.size() > kListSourceBytesMax) source = {};
    for (auto column = range.first_column; column <= range.last_column && column < kColumnsMax;
         ++column) {
        if (++current_.drop_down_count > kDropDownsMax) return;
        auto& known = current_.drop_downs[column];
        if (const auto same = std::ranges::find(known, source, &DropDown::source);
            same != known.end())
            *same = {std::max(same->last_row, range.last_row), std::move(same->source),
                     std::min(same->first_row, range.first_row)};
        else if (known.size() < kColumnDropDownsMax)
            known.push_back({range.last_row, std::string{source}, range.first_row});
        else
            known.back() = {std::max(known.back().last_row, range.last_row), {}};
    }
}

void SheetBuilder::name_range(std::string_view name, std::string_view reference) {
    if (named_ranges_.size() == kNamesMax || name.size() + reference.size() > kFormulaBytesMax)
        return;
    auto& known = named_ranges_.emplace(name, reference).first->second;
    if (known != reference) known.clear();
}

void SheetBuilder::end_sheet() {
    if (current_.has_first_row) sheet_.sheets.push_back(current_.choice);
    if (current_.rank > 0 && (current_.has_first_row || !wanted_.empty()))
        best_ = std::move(current_);
    current_ = {};
}

void SheetBuilder::declare_table(std::string_view sheet, DeclaredTable table) {
    auto& range = table.range;
    range.last_column = std::min<std::uint64_t>(range.last_column, kColumnsMax - 1);
    table.name = cut_for_choice(table.name, 400);
    if (sheet == best_.choice.name && best_.tables.size() < kDeclaredTablesMax &&
        range.first_row <= range.last_row && range.first_column <= range.last_column)
        best_.tables.push_back(std::move(table));
}

Sheet SheetBuilder::finish() {
    if (best_.refusal) throw Refusal{*best_.refusal};
    if (!best_.has_first_row && !sheet_.sheets.empty()) {
        std::string names;
        for (const auto& one : sheet_.sheets)
            names += (names.empty() ? "\"" : ", \"") + one.name + '"';
        throw Refusal{"sheet", std::string{"The chosen sheet "} +
                                   (best_.rank > 0 ? "is empty" : "does not exist") +
                                   ". Choose one of these: " + names + '.'};
    }
    sheet_.name = best_.choice.name;
    sheet_.is_sheet_guess =
        wanted_.empty() && std::ranges::count(sheet_.sheets, false, &SheetChoice::is_hidden) != 1;
    sheet_.rows = std::move(best_.rows);
    sheet_.formulas = std::move(best_.formulas);
    sheet_.tables = std::move(best_.tables);
    sheet_.extras = std::move(best_.extras);
    sheet_.drop_downs = std::move(best_.drop_downs);
    sheet_.links = std::move(best_.links);
    for (auto& [column, lists] : sheet_.drop_downs)
        for (auto& list : lists)
            if (const auto named = named_ranges_.find(list.source); named != named_ranges_.end())
                list.source = named->second;
    if (!best_.merges.empty()) apply_merges(std::move(best_.merges), sheet_);
    for (std::size_t column = 0; column < kColumnsMax; ++column) {
        if (!best_.hidden_columns[column]) continue;
        std::size_t index = 0;
        while (index < sheet_.rows.size() && sheet_.rows[index][column].shown.empty()) ++index;
        if (index < sheet_.rows.size()) sheet_.hidden_columns.push_back(column);
    }
    return std::move(sheet_);
}

}  // namespace sheets
