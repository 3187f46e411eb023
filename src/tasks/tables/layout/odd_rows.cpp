// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/odd_rows.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tables/layout/column_sums.hpp"
#include "tables/layout/header_guess.hpp"
#include "tables/layout/total_words.hpp"

namespace tables {

namespace {

constexpr int kOddScoreMin = 3;

/// How the cells of one row compare with the usual ones.
struct RowComparison {
    std::string looks = {};  // a byte for each usual cell
    int inputs = 0;          // the cells other than usual formulas, zeros and errors
    int gaps = 0;
    int confirmed = 0;
    int contradictions = 0;
    int contradicting_texts = 0;  // the different ones
    int formulas = 0;             // where the column has none
    int numbers = 0;
    int texts = 0;
    int summaries = 0;                      // formulas over other rows, where the column has none
    std::optional<std::size_t> label = {};  // the column of its first text
    bool has_id = false;
    bool lacks_id = false;
    bool lacks_text = false;  // or another cell that is no amount
    bool has_result = false;
    bool has_inner_summary = false;  // in a usual cell, and not beside them
};

class OddRowFinder {
  public:
    explicit OddRowFinder(const Grid& body) : body_{body} {
        for (auto column = body.begin; column < body.end; ++column)
            if (usual_[column].is_filled && usual_count_++ == 0) lead_ = column;
        for (const auto row : body.rows) compared_.push_back(compare(row));
        for (std::size_t index = 0; index < compared_.size(); ++index) {
            if (compared_[index].gaps == 0) complete_end_ = index + 1;
            if (compared_[index].inputs > 1) filled_end_ = index + 1;
        }
        for (std::size_t index = 0; index < complete_end_; ++index)
            ++company_[compared_[index].looks];
    }

    std::vector<OddRow> run(const std::optional<sheets::Row>& header) {
        std::vector<OddRow> found;
        for (std::size_t index = 0; index < compared_.size(); ++index) {
            const auto row = body_.rows[index];
            if (body_.follows_empty_row(index)) is_apart_ = true;
            const auto oddity =
                header && repeats_names(body_, row, *header) ? Oddity::header : classify(index);
            if (!oddity) {
                sums_.add_record(row);
                has_records_ = true;
                is_apart_ = false;
                continue;
            }
            found.push_back({row, *oddity});
            if (oddity == Oddity::total) sums_.end_section();
            // If the first group has no heading, one after an empty row may begin something else.
            if (oddity == Oddity::heading && !std::exchange(has_headings_, true) && is_apart_)
                sums_.end_section();
            if (index + 1 >= complete_end_) is_apart_ = true;
        }
        add_rows_after_total(found);
        return found;
    }

  private:
    /// A few rows without an id below the last total are usually what follows from it, such as a
    /// tax.
    void add_rows_after_total(std::vector<OddRow>& found) const {
        const auto rest = sums_.list_section();
        const auto above = sums_.records().size() - rest.size();
        if (above == 0 || rest.size() > std::max<std::size_t>(above / 2, 3)) return;
        for (const auto row : rest)
            if (!compare(row).has_id) found.push_back({row, Oddity::other});
        std::ranges::sort(found, {}, [](const OddRow& one) { return one.row.number(); });
    }

    /// A code or a date tells what a row is about.  So does a number in the first column.
    [[nodiscard]] bool identifies(std::size_t column) const {
        const auto& usual = usual_[column];
        if (!usual.is_filled || !usual.is_typed()) return false;
        return column == lead_ || (usual.look != CellLook::number && !usual.is_computed);
    }

    [[nodiscard]] bool is_distinct(std::size_t column) const {
        return usual_[column].values.size() == usual_[column].count;
    }

    [[nodiscard]] RowComparison compare(sheets::Row row) const {
        RowComparison result;
        std::set<std::string_view> contradicting;
        for (auto column = body_.begin; column < body_.end; ++column) {
            const auto& usual = usual_[column];
            const auto cell = row[column];
            const auto look = find_look(cell);
            if (usual.is_filled) result.looks += static_cast<char>(look);
            if (usual.contradicts(look) && (usual.is_filled || usual.count > 2)) {
                ++result.contradictions;
                contradicting.insert(cell.shown);
            }
            if ((column == lead_ || (identifies(column) && is_distinct(column))) &&
                (look == CellLook::blank || usual.contradicts(look)))
                result.lacks_id = true;
            if (look != CellLook::blank) {
                count_cell(result, column, cell, look);
            } else if (usual.is_filled) {
                ++result.gaps;
                // A number to the left of the amounts, such as that of a student, is none of them.
                if (usual.look != CellLook::number || result.numbers == 0) result.lacks_text = true;
            }
        }
        result.contradicting_texts = static_cast<int>(contradicting.size());
        return result;
    }

    void count_cell(RowComparison& result, std::size_t column, const sheets::Cell& cell,
                    CellLook look) const {
        using enum sheets::CellOrigin;
        const auto& usual = usual_[column];
        const bool is_summary =
            (cell.origin == total || cell.origin == summary) && !usual.is_summary;
        const bool is_idle =
            cell.value == "0" || cell.value == "false" || cell.type == sheets::CellType::error;
        if (is_summary) ++result.summaries;
        if (is_summary && usual.is_filled) result.has_inner_summary = true;
        if (!cell.is_entered() && !usual.is_computed) ++result.formulas;
        if (!is_idle || cell.is_entered()) result.has_result = true;
        if (!is_idle && (cell.is_entered() || !usual.is_computed)) ++result.inputs;
        if (look == usual.look && usual.is_typed() && !is_summary) {
            ++result.confirmed;
            if (identifies(column)) result.has_id = true;
        }
        if (look == CellLook::number) ++result.numbers;
        if (look == CellLook::number || look == CellLook::date || look == CellLook::any) return;
        if (result.texts++ == 0) result.label = column;
    }

    [[nodiscard]] std::string_view read_label(std::size_t index) const {
        const auto column = compared_[index].label;
        return column ? body_.rows[index][*column].shown : "";
    }

    [[nodiscard]] bool is_at_edge(std::size_t index) const {
        return !has_records_ || is_apart_ || index + 1 >= complete_end_ ||
               body_.follows_empty_row(index + 1);
    }

    /// Whether its label is written unlike the cells of its column, as `All teams` is among first
    /// names.
    [[nodiscard]] bool has_strange_label(std::size_t index) const {
        const auto column = compared_[index].label;
        if (!column) return false;
        const auto& usual = usual_[*column];
        const std::size_t own = compared_[index].gaps == 0 ? 1 : 0;
        return usual.count_outline(read_label(index)) <= own &&
               usual.outlines.size() * 2 <= usual.count + 1 + own;
    }

    std::optional<Oddity> classify(std::size_t index) {
        if (is_total(index)) return Oddity::total;
        const auto& row = compared_[index];
        // A code or a date says more than a running number, so the user decides.
        if (is_prepared(index))
            return row.inputs == 0 || usual_[lead_].look == CellLook::number ? Oddity::prepared
                                                                             : Oddity::other;
        if (score(index) < kOddScoreMin) return std::nullopt;
        return row.inputs == 1 && row.label ? Oddity::heading : Oddity::other;
    }

    bool is_total(std::size_t index) {
        const auto& row = compared_[index];
        // A record with further values may estimate one of them as an average.
        if (row.summaries > 0 && (row.has_inner_summary || row.gaps > 0 || usual_count_ < 2))
            return row.inputs - row.summaries < 2 ||
                   !(row.has_id || (row.gaps == 0 && !is_at_edge(index)));
        if (row.numbers == 0 || (row.has_id && row.gaps == 0) || (row.texts > 2 && !row.lacks_id))
            return false;
        const auto label = read_label(index);
        const bool begins_so = begins_like_total(label);
        if (row.texts == 1 && !row.has_id &&
            (is_total_label(label) || (begins_so && (row.gaps > 0 || is_apart_))))
            return true;
        // A figure can be the sum of a few others by chance.
        const auto [columns, weight] = sums_.find_sums(body_.rows[index]);
        const bool has_mostly_sums = columns * 2 >= row.numbers;
        if (begins_so || hints_at_total(label)) return has_mostly_sums || weight > 3;
        if (weight > 3) return row.lacks_id || is_at_edge(index);
        return weight == 3 && has_mostly_sums &&
               (row.lacks_id || (row.lacks_text && is_at_edge(index)));
    }

    [[nodiscard]] bool is_prepared(std::size_t index) const {
        const auto& row = compared_[index];
        if (row.inputs == 0) return row.gaps > 0 || !row.has_result;
        return row.inputs == 1 && row.gaps > 1 && row.has_id && index >= filled_end_ &&
               compared_.size() - filled_end_ > 2;
    }

    /// A row with one cell is a heading or a note, unless that is an id or a full name like the
    /// others.
    [[nodiscard]] int score_lone_cell(std::size_t index) const {
        const auto& row = compared_[index];
        if (row.has_id) return row.label || row.gaps < 2 ? 0 : 3;
        if (row.gaps < 2) return has_headings_ ? 2 : 1;
        const bool is_usual = row.label && has_records_ && !has_headings_ &&
                              usual_[*row.label].resembles_phrase(read_label(index));
        return is_usual ? 0 : 2;
    }

    int score(std::size_t index) {
        const auto& row = compared_[index];
        const auto label = read_label(index);
        const bool has_only_figures = row.texts <= 1 && row.numbers > 0 && is_at_edge(index);
        const bool is_mostly_other = row.contradictions > row.confirmed;
        // A record can have `absent` in each cell, but the first row may have units.
        int score = std::min(has_records_ ? row.contradicting_texts : row.contradictions,
                             is_mostly_other ? 3 : 1);
        for (const bool differs :
             {row.gaps > 0, row.gaps * 2 > usual_count_, row.lacks_id && !row.has_id,
              is_apart_ && (index + 1 >= complete_end_ || row.inputs == 1),
              is_mostly_other && !has_records_, has_only_figures && row.lacks_text,
              has_only_figures && row.formulas == row.numbers,
              is_at_edge(index) && has_strange_label(index)})
            if (differs) ++score;
        if (row.inputs == 1 && row.gaps > 0) {
            score += score_lone_cell(index);
        } else if (const auto alike = company_.find(row.looks); alike != company_.end() &&
                                                                alike->second > 2 &&
                                                                alike->second * 5 > complete_end_) {
            --score;
        }
        if (row.has_id) return score - 2;
        if (row.texts > 2 && row.confirmed > row.contradictions + 1) --score;
        if (score > 0 && is_total_label(label)) score += 2;
        return has_only_figures && sums_.is_bound_or_mean(body_.rows[index]) ? kOddScoreMin : score;
    }

    Grid body_;
    std::vector<UsualCell> usual_ = learn_usual_row(body_);
    ColumnSums sums_{body_};
    int usual_count_ = 0;                     // of the cells that nearly all rows fill
    std::size_t lead_ = sheets::kColumnsMax;  // the first of them
    std::vector<RowComparison> compared_;
    std::size_t complete_end_ = 0;                // the index after the last row without a gap
    std::size_t filled_end_ = 0;                  // that after the last row with several inputs
    std::map<std::string, std::size_t> company_;  // the number of rows, by their looks
    // Of the rows above the present one:
    bool has_records_ = false;
    bool has_headings_ = false;
    bool is_apart_ = false;  // an empty row, or the end of the table, has followed the last record
};

}  // namespace

std::vector<OddRow> find_odd_rows(const Grid& body, const std::optional<sheets::Row>& header) {
    return OddRowFinder{body}.run(header);
}

Remark describe_oddity(Oddity oddity) {
    switch (oddity) {
        case Oddity::header: return {"odd_header", "The row repeats the names of the columns."};
        case Oddity::total: return {"odd_total", "The row looks like a total of other rows."};
        case Oddity::heading: return {"odd_heading", "The row looks like a heading or a note."};
        case Oddity::prepared:
        case Oddity::other: return {"odd_row", "The row does not look like the other rows."};
    }
    std::unreachable();
}

}  // namespace tables
