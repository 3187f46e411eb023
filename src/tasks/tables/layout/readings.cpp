// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/readings.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "tables/fields/currencies.hpp"
#include "tables/layout/odd_rows.hpp"
#include "tables/layout/total_words.hpp"

namespace tables {

namespace {

constexpr std::size_t kWeighedRowsMax = 60;
constexpr std::size_t kRivalRowsMax = 10;  // another header can be this far from the first guess
constexpr std::ptrdiff_t kNameSpacesMax = 5;

/// The weights of the signs.  Two readings are close if they differ by less than kSign.
constexpr int kHint = 1;
constexpr int kSign = 2;
constexpr int kProof = 3;

constexpr int weigh_if(bool holds, int weight) { return holds ? weight : 0; }

bool has_only_words(const Grid& grid, sheets::Row row) {
    const auto filled = grid.list_filled(row);
    return filled.size() > 1 && std::ranges::none_of(filled, [row](std::size_t column) {
               const auto look = find_look(row[column]);
               return look == CellLook::number || look == CellLook::date;
           });
}

/// In a short table, the lines of a form would hide what its records look like.
Grid skip_word_rows(const Grid& body) {
    const auto top = body.slice(0, kRivalRowsMax).rows;
    const auto first = std::ranges::find_if_not(
        top, [&body](sheets::Row row) { return has_only_words(body, row); });
    return first == top.end() ? body : body.slice(static_cast<std::size_t>(first - top.begin()));
}

/// Returns true for `EUR` and `in €`.
bool is_currency_hint(std::string_view name) {
    return find_currency(name) == name.substr(name.starts_with("in ") ? 3 : 0);
}

/// The first rows of a table, if it begins with a certain header.
class HeaderReading {
  public:
    HeaderReading(const Grid& grid, std::size_t index)
        : header_{grid.rows[index]}, body_{grid.slice(index + 1, kWeighedRowsMax)} {
        std::set<int> odd;
        std::size_t strange = 0;
        bool has_figures = false;  // a record so far
        for (const auto& [row, oddity] : find_odd_rows(body_, header_, {})) {
            odd.insert(row.number());
            if (oddity == Oddity::other || oddity == Oddity::apart) ++strange;
        }
        for (std::size_t at = 0; at < body_.rows.size(); ++at) {
            const auto row = body_.rows[at];
            const bool is_odd = odd.contains(row.number());
            if (at < kRivalRowsMax && (is_odd || !has_figures) && could_be_header(row)) {
                signs_ += kSign;
            } else if (!is_odd && at < 2 * kRivalRowsMax) {
                const bool is_certain = !has_only_words(body_, row);
                has_figures = has_figures || is_certain;
                records_[row.number()] = is_certain ? kSign : kHint;
            }
        }
        signs_ += weigh_if(strange * 2 > body_.rows.size(), kProof);
        signs_ += weigh_if(numbers_columns(body_, header_), kProof);
    }

    [[nodiscard]] bool has_signs() const { return signs_ > 0; }
    [[nodiscard]] int weigh_signs() const { return signs_; }
    [[nodiscard]] int weigh() const { return signs_ + weigh_names(); }
    /// Weighs the records down to the header of the other reading, which has none of them.
    [[nodiscard]] int weigh_records_above(const HeaderReading& other) const {
        int weight = 0;
        for (const auto& [number, one] : records_)
            weight += weigh_if(number <= other.header_.number(), one);
        return weight;
    }

  private:
    [[nodiscard]] bool could_be_header(sheets::Row row) const {
        const auto filled = body_.list_filled(row);
        return has_only_words(body_, row) && !repeats_names(body_, row, header_) &&
               std::ranges::none_of(filled,
                                    [&](auto at) { return usual_[at].confirms(row[at]); }) &&
               std::ranges::any_of(filled, [&](auto at) {
                   return usual_[at].contradicts(find_look(row[at])) ||
                          (is_usual_name(row[at].shown) && !has_usual_name(body_, header_));
               });
    }

    /// Units, hints, labels of a form and the cells of a record make poor names.
    [[nodiscard]] int weigh_names() const {
        const auto filled = body_.list_filled(header_);
        if (filled.empty()) return 0;
        const auto first = header_[filled[0]].shown;
        int weight = weigh_if(names_statistic(first) || usual_[filled[0]].resembles_phrase(first) ||
                                  has_lower_case_names(body_, header_, usual_),
                              kSign);
        std::set<std::string_view> seen;
        for (auto column = body_.begin; column < body_.end; ++column) {
            const auto name = header_[column].shown;
            if (name.empty())
                weight += weigh_if(usual_[column].is_filled, kSign);
            else if (!seen.insert(name).second || usual_[column].values.contains(name) ||
                     find_look(header_[column]) == CellLook::remark || is_currency_hint(name) ||
                     std::ranges::count(name, ' ') > kNameSpacesMax)
                weight += kHint;
        }
        return weight;
    }

    sheets::Row header_;
    Grid body_;
    std::vector<UsualCell> usual_ = learn_usual_row(skip_word_rows(body_));
    std::map<int, int> records_;  // the weights of the first ones, by their numbers
    int signs_ = 0;
};

/// Two columns of numbers share values by chance.
bool share_text(const UsualCell& one, const UsualCell& other) {
    return std::ranges::any_of(one.values, [&other](const auto& value) {
        return value.first.find_first_not_of("0123456789.,- ") != std::string_view::npos &&
               other.values.contains(value.first);
    });
}

/// What the columns of two groups of rows say about each other.
struct ColumnAgreement {
    bool has_conflict = false;
    bool has_gap = false;
    bool has_same_text = false;
    bool has_same_type = false;
    bool has_same_name = false;
    int values = 0;           // the cells of the lower header that fit the upper group
    bool has_figure = false;  // a later one is a number, which can also be a year

    void add(const UsualCell& above, const UsualCell& below, const sheets::Cell& name,
             const sheets::Cell& lower_name, bool is_first) {
        has_conflict |= above.contradicts(below.look);
        has_gap |= (above.is_filled && below.count == 0) || (below.is_filled && above.count == 0);
        has_same_text |= share_text(above, below);
        has_same_type |= above.is_typed() && above.look == below.look;
        has_same_name |= !name.shown.empty() && name.shown == lower_name.shown;
        const bool fits = above.confirms(lower_name) || above.values.contains(lower_name.shown);
        if (fits && !is_first && find_look(lower_name) == CellLook::number)
            has_figure = true;
        else if (fits)
            ++values;
    }
};

/// Returns the first of the last columns whose header is empty, or is a figure and its label.
std::size_t find_unnamed_columns(const Grid& table) {
    const auto header = table.rows[0];
    auto first = table.end;
    while (first > table.begin && header[first - 1].shown.empty()) --first;
    const bool ends_with_figure =
        first > table.begin + 2 && header[first - 1].origin == sheets::CellOrigin::summary;
    return ends_with_figure && table.rows.size() > 1 && !table.rows[1][first - 1].shown.empty()
               ? first - 2
               : first;
}

}  // namespace

HeaderChoice choose_header(const Grid& grid, std::size_t guess) {
    if (guess > 0 && numbers_columns(grid, grid.rows[guess]) &&
        has_only_words(grid, grid.rows[guess - 1]) &&
        grid.list_filled(grid.rows[guess - 1]).size() * 2 >
            grid.list_filled(grid.rows[guess]).size())
        return {guess - 1};
    const HeaderReading first{grid, guess};
    if (!first.has_signs()) return {guess};
    std::vector<std::pair<int, std::size_t>> others;
    const auto end = std::min(grid.rows.size() - 1, guess + kRivalRowsMax + 1);
    for (auto index = guess - std::min(guess, kRivalRowsMax); index < end; ++index) {
        if (index == guess || !has_only_words(grid, grid.rows[index]) ||
            repeats_names(grid, grid.rows[index], grid.rows[guess]))
            continue;
        const HeaderReading other{grid, index};
        const int changed = first.weigh_records_above(other) + other.weigh_records_above(first);
        // Even poor names are better than the numbers of the columns.
        const int own =
            numbers_columns(grid, grid.rows[guess]) ? other.weigh_signs() : other.weigh();
        others.emplace_back(own + kHint + changed, index);
    }
    if (others.empty()) return {guess};
    const auto [weight, index] = std::ranges::min(others);
    if (weight > first.weigh()) return {guess};
    if (first.weigh() - weight >= kSign) return {index};
    return {std::min(guess, index), std::max(guess, index)};
}

Relation relate_rows(const Grid& upper, const Grid& lower, const HeaderGuess& guess,
                     bool has_groups) {
    const auto header = lower.rows[0];
    const auto names = lower.list_filled(header);
    const bool is_title =
        upper.rows.size() < (upper.list_filled(upper.rows[0]).size() == 1 ? 3U : 2U);
    if (names.size() < 2 || lower.rows.size() < 2 || is_title ||
        repeats_names(upper, header, upper.rows[0]))
        return Relation::same_table;
    const auto above = learn_usual_row(upper.slice(1));
    const auto below = learn_usual_row(lower.slice(1));
    ColumnAgreement columns;
    for (auto column = upper.begin; column < upper.end; ++column)
        columns.add(above[column], below[column], upper.rows[0][column], header[column],
                    column == upper.begin);
    const bool may_be_record =
        columns.has_figure || above[names[0]].resembles_phrase(header[names[0]].shown);
    std::set<std::string_view> different;
    for (const auto column : names) different.insert(header[column].shown);
    const bool may_be_group =
        guess.names == 0 && !columns.has_conflict && (has_groups || lower.rows.size() < 3);
    const int as_one = (guess.is_doubtful ? 0 : kSign * guess.names) +
                       weigh_if(columns.has_conflict, kSign) + weigh_if(columns.has_gap, kHint) +
                       weigh_if(columns.has_same_name, kProof) +
                       weigh_if(!columns.has_same_text && !columns.has_same_type, kHint);
    // A second table in the same columns is a sign itself.
    const int as_two = kSign + weigh_if(columns.has_same_text && !columns.has_conflict, kProof) +
                       (kProof * columns.values) +
                       weigh_if(may_be_record && guess.names < 2, kProof) +
                       weigh_if(different.size() < names.size(), kSign) +
                       weigh_if(guess.is_doubtful, kHint) + weigh_if(may_be_group, kProof);
    if (as_two - as_one >= kSign) return Relation::same_table;
    return as_one - as_two >= kSign && !guess.is_doubtful && guess.names > 0 ? Relation::other_table
                                                                             : Relation::doubtful;
}

TableEnd choose_table_end(const Grid& table) {
    const auto end = find_unnamed_columns(table);
    if (end == table.end || end < table.begin + 2) return {table.end};
    const Grid named{table.rows, table.begin, end};
    const Grid rest{table.rows, end, table.end};
    int as_part = 0;
    int remarks = 0;  // the records that would lose a cell
    for (const auto row : table.rows) {
        const auto cells = rest.list_filled(row);
        if (cells.empty()) continue;
        auto inputs = named.list_filled(row);
        std::erase_if(inputs, [&](std::size_t column) {
            return !row[column].is_entered() ||
                   (column == table.begin && find_look(row[column]) == CellLook::number);
        });
        const bool has_summary = std::ranges::any_of(cells, [row](std::size_t column) {
            return row[column].origin == sheets::CellOrigin::summary ||
                   (names_statistic(row[column].shown) &&
                    find_look(row[column + 1]) == CellLook::number);
        });
        if (inputs.empty() || has_summary)
            as_part += kSign;
        else
            ++remarks;
    }
    // A calculation has labels beside its figures.
    const int as_apart =
        remarks == 0 ? 0 : kHint + (remarks / 2) + weigh_if(table.end == end + 1, kSign);
    if (as_part == 0 || as_part < as_apart) return {table.end};
    return {end, as_part - as_apart < kSign};
}

}  // namespace tables
