// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/sheet_header.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "sheets/sheet.hpp"
#include "text/normal_form.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

constexpr std::size_t kGroupNameBytesMax = 200;

/// The columns from `begin` up to `end`.
struct ColumnBlock {
    std::size_t begin = 0;
    std::size_t end = sheets::kColumnsMax;
};

bool is_followed_directly(const sheets::Rows& rows, std::size_t index) {
    return index + 1 < rows.size() && rows[index + 1].number() == rows[index].number() + 1;
}

/// A row that begins with `K1`, above one with `K2`, is a record.
bool begins_with_id(const sheets::Rows& rows, std::size_t index) {
    const auto outline = outline_text(rows[index][0].shown);
    return outline.contains('0') && index + 1 < rows.size() &&
           outline == outline_text(rows[index + 1][0].shown);
}

/// Each cell of the upper row heads the columns up to the next one.
std::vector<ColumnBlock> list_header_groups(const std::vector<std::string>& upper) {
    std::vector<ColumnBlock> groups;
    for (std::size_t column = 0; column < upper.size(); ++column) {
        if (!upper[column].empty()) groups.push_back({column, column});
        if (!groups.empty()) ++groups.back().end;
    }
    return groups;
}

/// Returns the names that this row and the next one give together, or none.  A record must never
/// become a part of the names, so the rows must show that the lower one is none: a cell spans both,
/// two groups have the same name, or the first column is blank only there.
std::vector<std::string> join_names(const sheets::Rows& rows, std::size_t index) {
    if (!is_followed_directly(rows, index) || begins_with_id(rows, index + 1)) return {};
    auto upper = list_column_names(rows[index]);
    auto names = list_column_names(rows[index + 1]);
    names.resize(std::max(names.size(), upper.size()));
    upper.resize(names.size());
    const auto groups = list_header_groups(upper);
    bool is_proven = false;
    std::map<std::string, std::set<std::size_t>> heads;  // of the groups that have a name
    for (const auto& [begin, end] : groups) {
        if (names[begin].empty() || names[begin] == upper[begin]) {
            const bool begins_records = begin == groups[0].begin && index + 2 < rows.size() &&
                                        !rows[index + 2][begin].shown.empty();
            is_proven = is_proven || !names[begin].empty() || begins_records;
            names[begin] = upper[begin];
            continue;
        }
        if (end - begin < 2 || names[begin + 1].empty() || upper[begin].size() > kGroupNameBytesMax)
            return {};
        for (auto column = begin; column < end; ++column)
            if (!names[column].empty()) heads[names[column]].insert(begin);
    }
    std::set<std::size_t> prefixed;
    for (const auto& [name, begins] : heads)
        if (begins.size() > 1) prefixed.insert(begins.begin(), begins.end());
    if (heads.empty() || (!is_proven && prefixed.empty())) return {};
    for (const auto& [begin, end] : groups)
        for (auto column = begin; column < end && prefixed.contains(begin); ++column)
            if (!names[column].empty()) names[column] = upper[begin] + ' ' + names[column];
    return names;
}

sheets::Rows replace_header_rows(const sheets::Rows& rows, std::size_t upper,
                                 const std::vector<std::string>& names) {
    sheets::Rows joined;
    for (std::size_t index = 0; index < rows.size(); ++index) {
        if (index == upper) continue;
        const auto row = rows[index];
        const bool is_header = index == upper + 1;
        const auto size = is_header ? names.size() : std::min(row.size(), sheets::kColumnsMax);
        for (std::size_t column = 0; column < size; ++column)
            joined.add_cell(row.number(), column,
                            is_header ? sheets::Cell{names[column], names[column]} : row[column]);
        joined.end_row(row.number(), row.size(), row.is_hidden());
    }
    return joined;
}

}  // namespace

std::size_t guess_header_index(const sheets::Rows& rows) {
    std::vector<sheets::Row> first;
    while (first.size() < std::min(rows.size(), 2 * kTitleRowsMax))
        first.push_back(rows[first.size()]);
    return guess_header({first}).index;
}

bool begins_header_of_two_rows(const sheets::Rows& rows, std::size_t index) {
    return !join_names(rows, index).empty();
}

void join_header_rows(sheets::Rows& rows, int chosen_row) {
    auto header = chosen_row == 0 ? guess_header_index(rows) : 0;
    while (header + 1 < rows.size() && rows[header].number() < chosen_row) ++header;
    for (auto upper = header - std::min<std::size_t>(header, 1); upper <= header; ++upper) {
        if (chosen_row != 0 && rows[upper].number() + 1 != chosen_row) continue;
        if (const auto names = join_names(rows, upper); !names.empty()) {
            rows = replace_header_rows(rows, upper, names);
            return;
        }
    }
}

std::vector<std::string> list_column_names(sheets::Row header) {
    constexpr std::array kLegendWords{"legend", "legende", "legenda", "leyenda"};
    std::vector<std::string> names;
    std::size_t named = 0;
    for (const auto& cell : header.to_texts()) {
        const bool follows_gap = named > 0 && named < names.size();
        if (follows_gap && std::ranges::contains(kLegendWords, text::fold_name(cell))) break;
        if (!names.emplace_back(text::clean(cell)).empty()) named = names.size();
    }
    names.resize(named);
    return names;
}

}  // namespace tables
