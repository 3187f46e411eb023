// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/odd_rows.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tables/cell_checks.hpp"
#include "tables/layout/column_sums.hpp"
#include "tables/layout/header_guess.hpp"
#include "tables/layout/total_words.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

constexpr int kOddScoreMin = 3;
constexpr std::size_t kItemBytesMax = 40;  // a longer text is a note

/// How the cells of one row compare with the usual ones.
struct RowComparison {
    std::string looks = {};  // a byte for each usual cell
    int inputs = 0;          // the cells other than usual formulas, zeros and errors
    int gaps = 0;
    int text_gaps = 0;  // in usual cells other than amounts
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
        are_headings_set_off_ = find_marked_headings();
    }

    std::vector<OddRow> run(const std::optional<sheets::Row>& header,
                            std::span<const int> merged_rows) {
        std::vector<OddRow> found;
        for (std::size_t index = 0; index < compared_.size(); ++index) {
            const auto row = body_.rows[index];
            if (body_.follows_empty_row(index)) note_break();
            auto oddity = classify(index);
            const bool is_merged = std::ranges::binary_search(merged_rows, row.number());
            if (is_merged && index > 0 && continues_row_above(index)) oddity = Oddity::other;
            if (header &&
                (repeats_names(body_, row, *header) ||
                 (index == 0 && compared_[0].confirmed == 0 && shares_name(row, *header))))
                oddity = Oddity::header;
            if (!oddity) {
                sums_.add_record(row);
                has_records_ = true;
                is_apart_ = false;
                continue;
            }
            found.push_back({row, *oddity});
            if (oddity == Oddity::total) end_section(row);
            if (oddity == Oddity::heading) has_headings_ = true;
            if (index + 1 >= complete_end_ || compared_[index].contradictions > 1) note_break();
        }
        add_appendix(found);
        return found;
    }

  private:
    void note_break() {
        is_apart_ = true;
        if (has_records_) breaks_.insert(sums_.records().size());
    }

    /// A total that adds up shows that the rows above it are records.
    void end_section(sheets::Row total) {
        if (sums_.closes_section(total)) breaks_.clear();
        sums_.end_section();
        if (has_records_) breaks_.insert(sums_.records().size());
    }

    /// A few rows after the end of a table are usually a calculation or notes.  So each must show
    /// that it is a record.  In a table with groups, only the last total is such an end.
    void add_appendix(std::vector<OddRow>& found) const {
        const std::span records{sums_.records()};
        const auto is_end = [&records](std::size_t above) {
            return above > 1 &&
                   records.size() - above <= std::max(above / 2, std::min<std::size_t>(above, 3));
        };
        const auto end = !breaks_.empty() && is_end(*breaks_.begin())
                             ? *breaks_.begin()
                             : sums_.count_before_section();
        if (!is_end(end)) return;
        for (const auto row : records.subspan(end))
            if (!compare(row).has_id && !has_familiar_text(row))
                found.push_back({row, Oddity::other});
        std::ranges::sort(found, {}, [](const OddRow& one) { return one.row.number(); });
    }

    /// Whether it has a full name like the others, or a text that several of them have.
    [[nodiscard]] bool has_familiar_text(sheets::Row row) const {
        return std::ranges::any_of(body_.list_filled(row), [&](std::size_t column) {
            const auto& usual = usual_[column];
            const auto same = usual.values.find(row[column].shown);
            return usual.look == CellLook::words && usual.is_filled &&
                   (usual.resembles_phrase(row[column].shown) ||
                    (same != usual.values.end() && same->second > 1));
        });
    }

    /// A name that spans two rows makes the lower one a part of the header.
    [[nodiscard]] bool shares_name(sheets::Row row, sheets::Row header) const {
        return std::ranges::any_of(body_.list_filled(row), [&](std::size_t column) {
            return usual_[column].is_filled && row[column].shown == header[column].shown &&
                   find_look(row[column]) == CellLook::words;
        });
    }

    /// Amounts that are merged over several lines of a text belong to one record.
    [[nodiscard]] bool continues_row_above(std::size_t index) const {
        const auto row = body_.rows[index];
        auto own = body_.list_filled(row);
        std::erase_if(own, [&](auto column) {
            return row[column].shown == body_.rows[index - 1][column].shown;
        });
        return own.empty() || (own.size() == 1 && compared_[index].numbers > 0 &&
                               own[0] == compared_[index].label);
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
                (look == CellLook::blank || (column == lead_ && usual.contradicts(look))))
                result.lacks_id = true;
            if (look != CellLook::blank) {
                count_cell(result, column, cell, look);
            } else if (usual.is_filled) {
                ++result.gaps;
                // A number to the left of the amounts, such as that of a student, is none of them.
                if (usual.look != CellLook::number || result.numbers == 0) ++result.text_gaps;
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

    /// The numbers of the columns lose their order when somebody moves or removes a column.
    [[nodiscard]] bool may_number_columns(sheets::Row row) const {
        const auto filled = body_.list_filled(row);
        const auto is_small = [&](std::size_t column) {
            const auto digits = text::to_ascii_numerals(row[column].shown);
            return has_only_digits(digits) && digits.size() < 3 &&
                   std::stoul(digits) <= 2 * filled.size();
        };
        const auto replaces_words = [&](std::size_t column) {
            return is_small(column) && usual_[column].look == CellLook::words;
        };
        return filled.size() > 2 && std::ranges::any_of(filled, replaces_words) &&
               std::cmp_greater(std::ranges::count_if(filled, is_small) * 2, filled.size());
    }

    std::optional<Oddity> classify(std::size_t index) {
        const auto& row = compared_[index];
        // In a table of numbers alone, such a row can be a record.
        if (numbers_columns(body_, body_.rows[index]) && (row.contradictions > 0 || index == 0))
            return row.contradictions > 0 ? Oddity::numbering : Oddity::other;
        if (index == 0 && may_number_columns(body_.rows[0])) return Oddity::other;
        if (is_total(index)) return Oddity::total;
        // A code or a date says more than a running number, so the user decides.
        if (is_prepared(index))
            return row.inputs == 0 || usual_[lead_].look == CellLook::number ? Oddity::prepared
                                                                             : Oddity::other;
        if (is_begun_record(index) || score(index) < kOddScoreMin) return std::nullopt;
        return row.inputs == 1 && row.label ? Oddity::heading : Oddity::other;
    }

    bool is_total(std::size_t index) {
        const auto& row = compared_[index];
        if (row.texts > 2 && !row.lacks_id && !row.has_inner_summary) return false;
        // A record with further values may estimate one of them as an average.
        if (row.summaries > 0 && (row.has_inner_summary || row.gaps > 0 || usual_count_ < 2))
            return row.inputs - row.summaries < 2 ||
                   !(row.has_id || (row.gaps == 0 && !is_at_edge(index)));
        if (row.numbers == 0 || (row.has_id && row.gaps == 0)) return false;
        const auto label = read_label(index);
        const bool has_hint = names_statistic(label);
        if (row.texts == 1 && !row.has_id &&
            (is_total_label(label) || (has_hint && (row.gaps > 0 || is_at_edge(index)))))
            return true;
        // A figure can be the sum of a few others by chance.
        const auto [columns, weight] = sums_.find_sums(body_.rows[index]);
        const bool has_mostly_sums = columns * 2 >= row.numbers;
        if (has_hint) return has_mostly_sums || weight > 3;
        if (row.has_id && !has_mostly_sums) return false;
        if (weight > 3) return row.lacks_id || is_at_edge(index) || (has_mostly_sums && weight > 5);
        return weight == 3 && has_mostly_sums &&
               (row.lacks_id || (row.text_gaps > 0 && is_at_edge(index)));
    }

    [[nodiscard]] bool is_prepared(std::size_t index) const {
        const auto& row = compared_[index];
        if (row.inputs == 0) return row.gaps > 0 || !row.has_result;
        return row.inputs == 1 && row.gaps > 1 && row.has_id && index >= filled_end_ &&
               compared_.size() - filled_end_ > 2;
    }

    [[nodiscard]] bool has_only_lead(std::size_t index) const {
        if (index >= compared_.size()) return false;
        const auto& row = compared_[index];
        return row.inputs == 1 && row.label == lead_ && row.contradictions == 0 &&
               read_label(index).size() <= kItemBytesMax;
    }

    /// Whether an empty row or capitals mark a row with one cell.
    [[nodiscard]] bool is_set_off(std::size_t index) const {
        const auto label = read_label(index);
        const auto outline = outline_text(label);
        return body_.follows_empty_row(index) ||
               (outline.find_first_of("a0") == std::string::npos && label.size() > 3 &&
                usual_[lead_].count_outline(label) == 0);
    }

    /// One such mark can be chance, unless other rows with one cell follow each other, as headings
    /// do not.
    [[nodiscard]] bool find_marked_headings() const {
        int marked = 0;
        int neighbours = 0;
        for (std::size_t index = 0; index < complete_end_; ++index) {
            if (!has_only_lead(index)) continue;
            if (is_set_off(index))
                ++marked;
            else if (has_only_lead(index + 1))
                ++neighbours;
        }
        return marked > 1 || (marked == 1 && neighbours > 1);
    }

    /// Unlike a heading, an item that was only begun has the formulas of its row, or a full name
    /// like the others, or two neighbours of its kind, or it lacks what marks the headings.
    [[nodiscard]] bool is_begun_record(std::size_t index) const {
        if (!has_only_lead(index) || is_set_off(index) || (is_apart_ && index >= complete_end_))
            return false;
        if (are_headings_set_off_ && has_records_ && index < complete_end_) return true;
        std::size_t first = index;
        while (index - first < 2 && has_only_lead(first - 1)) --first;
        const bool is_in_list = has_only_lead(first + 1) && has_only_lead(first + 2) &&
                                body_.rows[first + 2].number() == body_.rows[first].number() + 2;
        // A list can begin with its heading.
        if (has_headings_ || are_headings_set_off_) return is_in_list && index > first;
        return is_in_list || compared_[index].numbers > 0 ||
               usual_[lead_].resembles_phrase(read_label(index));
    }

    /// A row with one cell is a heading or a note, unless that is an id.
    [[nodiscard]] int score_lone_cell(const RowComparison& row) const {
        if (row.has_id) return row.label || row.gaps < 2 ? 0 : 3;
        return row.gaps < 2 && !has_headings_ && !are_headings_set_off_ ? 1 : 2;
    }

    [[nodiscard]] int score(std::size_t index) const {
        const auto& row = compared_[index];
        const auto label = read_label(index);
        const bool has_only_figures = row.texts <= 1 && row.numbers > 0 && is_at_edge(index);
        const bool is_mostly_other = row.contradictions > row.confirmed;
        // A record can have `absent` in each cell, but the first row may have units.
        int score = std::min(has_records_ ? row.contradicting_texts : row.contradictions,
                             is_mostly_other ? 3 : 1);
        for (const bool differs :
             {row.gaps > 0, row.gaps * 2 > usual_count_, row.lacks_id && !row.has_id,
              is_apart_ && (index + 1 >= complete_end_ || row.inputs == 1 || is_mostly_other),
              is_mostly_other && !has_records_, has_only_figures && row.text_gaps > 0,
              has_only_figures && row.text_gaps > 1 && !has_records_,
              has_only_figures && row.formulas == row.numbers,
              row.contradicting_texts > 1 && row.confirmed == 0,
              is_at_edge(index) && has_strange_label(index)})
            if (differs) ++score;
        if (row.inputs == 1 && row.gaps > 0) {
            score += score_lone_cell(row);
        } else if (const auto alike = company_.find(row.looks);
                   row.gaps > 0 && alike != company_.end() && alike->second > 2 &&
                   alike->second * 5 > complete_end_) {
            --score;
        }
        if (row.has_id) return score - 2;
        if (row.texts > 2 && row.confirmed > row.contradictions + 1) --score;
        if (score > 0 && (is_total_label(label) || (is_mostly_other && names_statistic(label))))
            score += 2;
        return score;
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
    bool are_headings_set_off_ = false;
    // Of the rows above the present one:
    std::set<std::size_t> breaks_;  // the number of records above each empty row, total or header
    bool has_records_ = false;
    bool has_headings_ = false;
    bool is_apart_ = false;  // an empty row, or the end of the table, has followed the last record
};

}  // namespace

std::vector<OddRow> find_odd_rows(const Grid& body, const std::optional<sheets::Row>& header,
                                  std::span<const int> merged_rows) {
    return OddRowFinder{body}.run(header, merged_rows);
}

Remark describe_oddity(Oddity oddity) {
    switch (oddity) {
        case Oddity::header: return {"odd_header", "The row repeats the names of the columns."};
        case Oddity::numbering: return {"odd_numbering", "The row numbers the columns."};
        case Oddity::total: return {"odd_total", "The row looks like a total of other rows."};
        case Oddity::heading: return {"odd_heading", "The row looks like a heading or a note."};
        case Oddity::prepared:
        case Oddity::other: return {"odd_row", "The row does not look like the other rows."};
    }
    std::unreachable();
}

}  // namespace tables
