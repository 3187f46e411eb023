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

constexpr std::ptrdiff_t kSentenceSpacesMin = 3;

/// How the cells of one row compare with the usual ones.
struct RowComparison {
    int inputs = 0;     // the cells other than usual formulas, zeros and errors
    int constants = 0;  // among the inputs: those that all other rows have too
    int gaps = 0;
    int text_gaps = 0;  // in usual cells other than amounts
    int confirmed = 0;
    int contradictions = 0;
    std::set<std::string_view> words_for_figures = {};
    int remarks = 0;        // among the contradictions
    int other_figures = 0;  // dates among numbers, and numbers among dates
    int formulas = 0;       // where the column has none
    int results = 0;        // of formulas, other than zeros and errors
    int numbers = 0;
    int texts = 0;
    int summaries = 0;                      // formulas over other rows, where the column has none
    std::optional<std::size_t> label = {};  // the column of its first text
    bool has_id = false;
    bool lacks_id = false;

    bool has_result = false;
    bool has_inner_summary = false;  // in a usual cell, and not beside them
};

bool is_figure_look(CellLook look) { return look == CellLook::number || look == CellLook::date; }
bool is_lone(const RowComparison& row) { return row.inputs == 1 && row.gaps > 0; }
bool is_copy_without_name(const RowComparison& row) {
    return row.lacks_id && row.inputs == row.constants;
}
bool lacks_only_id(const RowComparison& row) {
    return row.lacks_id && row.gaps == 1 && row.texts > 1 && row.contradictions == 0;
}
/// It may have a label, but it lacks a text that the others have.
bool has_only_figures(const RowComparison& row) {
    return row.texts <= 1 && row.numbers > 0 && row.text_gaps > 0;
}

class OddRowFinder {
  public:
    explicit OddRowFinder(const Grid& body) : body_{body} {
        for (auto column = body.begin; column < body.end; ++column)
            if (usual_[column].is_filled && usual_count_++ == 0) lead_ = column;
        for (const auto row : body.rows) compared_.push_back(compare(row));
        for (std::size_t index = 0; index < compared_.size(); ++index) {
            if (compared_[index].gaps == 0) complete_end_ = index + 1;
            if (compared_[index].inputs > 1) filled_end_ = index + 1;
            if (lacks_only_id(compared_[index])) has_optional_ids_ = true;
        }
        for (std::size_t index = 1; index < complete_end_; ++index)
            if (is_lone(compared_[index]) && is_set_off(index)) has_headings_ = true;
    }

    std::vector<OddRow> run(const std::optional<sheets::Row>& header,
                            std::span<const int> merged_rows) {
        std::vector<OddRow> found;
        int headings = 0;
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
            if (oddity) found.push_back({row, *oddity});
            if (!oddity || oddity == Oddity::unusual) {
                sums_.add_record(row);
                has_records_ = true;
                is_apart_ = false;
                continue;
            }
            if (oddity == Oddity::total) end_section(row);
            // A further heading begins a further group, and no appendix.
            if (oddity == Oddity::heading && index < complete_end_ && headings++ > 0)
                breaks_.clear();
            if (index + 1 >= complete_end_ || compared_[index].contradictions > 1) note_break();
            if (oddity == Oddity::header && index + 1 < complete_end_)
                above_header_ = sums_.records().size();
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
        if (!is_end(end) || end <= above_header_) return;
        std::map<int, OddRow> all;
        for (const auto& one : found) all.emplace(one.row.number(), one);
        for (const auto row : records.subspan(end)) {
            if (const auto own = compare(row); !own.has_id && !has_familiar_text(row))
                all.insert_or_assign(
                    row.number(),
                    OddRow{row, own.gaps + own.contradictions > 0 ? Oddity::other : Oddity::apart});
            else if (const auto unusual = all.find(row.number()); unusual != all.end())
                unusual->second.oddity = Oddity::apart;
        }
        found.clear();
        for (const auto& [number, one] : all) found.push_back(one);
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

    /// Amounts that are merged over several lines of a text belong to one record.  The name of a
    /// group can also be merged over its subtotal, which has only a label and a result.
    [[nodiscard]] bool continues_row_above(std::size_t index) const {
        const auto row = body_.rows[index];
        auto own = body_.list_filled(row);
        std::erase_if(own, [&](auto column) {
            return row[column].shown == body_.rows[index - 1][column].shown;
        });
        const auto& cells = compared_[index];
        if (own.size() == 2) return cells.gaps > 0 && cells.numbers == 1 && cells.results == 1;
        return own.empty() || (own.size() == 1 && cells.numbers > 0 && own[0] == cells.label);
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
        for (auto column = body_.begin; column < body_.end; ++column) {
            const auto& usual = usual_[column];
            const auto cell = row[column];
            const auto look = find_look(cell);
            if (usual.contradicts(look) && (usual.is_filled || usual.count > 2)) {
                ++result.contradictions;
                if (look == CellLook::remark) ++result.remarks;
                if (is_figure_look(usual.look)) result.words_for_figures.insert(cell.shown);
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
        if (!is_idle && !cell.is_entered() && look == CellLook::number) ++result.results;
        if (!is_idle || cell.is_entered()) result.has_result = true;
        if (!is_idle && (cell.is_entered() || !usual.is_computed)) {
            ++result.inputs;
            if (usual.count > 2 && usual.values.size() == 1 && usual.values.contains(cell.shown))
                ++result.constants;
        }
        if (look == usual.look && usual.is_typed() && !is_summary) {
            ++result.confirmed;
            if (identifies(column)) result.has_id = true;
        }
        if (look == CellLook::number) ++result.numbers;
        if (look != usual.look && is_figure_look(look) && is_figure_look(usual.look))
            ++result.other_figures;
        if (is_figure_look(look) || look == CellLook::any) return;
        if (result.texts++ == 0) result.label = column;
    }

    [[nodiscard]] std::string_view read_label(std::size_t index) const {
        const auto column = compared_[index].label;
        return column ? body_.rows[index][*column].shown : "";
    }

    /// Whether the first text of the row stands where the records have no names.
    [[nodiscard]] bool is_misplaced(const RowComparison& row) const {
        return !usual_[*row.label].is_filled || row.contradictions > 0 ||
               (row.label != lead_ && usual_[lead_].is_typed());
    }

    [[nodiscard]] bool is_at_edge(std::size_t index) const {
        return !has_records_ || is_apart_ || index + 1 >= complete_end_ ||
               body_.follows_empty_row(index + 1);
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
        if (sums_.follows_total() && row.lacks_id && index >= complete_end_ &&
            row.numbers + row.other_figures > 0)
            return Oddity::other;
        // A code or a date says more than a running number, so the user decides.
        if (is_prepared(index))
            return row.inputs == 0 || is_copy_without_name(row) ||
                           usual_[lead_].look == CellLook::number
                       ? Oddity::prepared
                       : Oddity::other;
        if (is_lone(row) && !row.label && row.gaps > 1 && is_apart_) return Oddity::other;
        if (row.inputs == 1 && row.label && row.results > 0) {
            if (is_misplaced(row) || (is_lone(row) && is_apart_)) return Oddity::other;
            if (is_lone(row)) return Oddity::unusual;
        }
        if (row.has_id)
            return is_lone(row) && row.gaps > 1 ? std::optional{Oddity::unusual} : std::nullopt;
        if (row.inputs == 1 && row.remarks > 0) return Oddity::heading;
        if (is_lone(row) && row.label) return is_heading(index) ? Oddity::heading : Oddity::unusual;
        if (has_units_or_names(index) || is_calculation(index)) return Oddity::other;
        const bool may_be_sum = has_only_figures(row) && is_at_edge(index);
        const bool is_unusual = may_be_sum || is_lone(row) || row.lacks_id ||
                                row.other_figures > row.confirmed ||
                                row.contradictions > row.confirmed;
        return is_unusual ? std::optional{Oddity::unusual} : std::nullopt;
    }

    bool is_total(std::size_t index) {
        const auto& row = compared_[index];
        if (row.texts > 2 && !row.lacks_id && !row.has_inner_summary) return false;
        // A record with further values may estimate one of them as an average.
        if (row.summaries > 0 && (row.has_inner_summary || row.gaps > 0 || usual_count_ < 2))
            return row.inputs - row.summaries < 2 ||
                   !(row.has_id || (row.gaps == 0 && !is_at_edge(index)));
        const auto label = read_label(index);
        if (is_total_label(label) &&
            (row.label == lead_ ? index + 1 == compared_.size() || is_lone(row) : row.inputs == 1))
            return true;
        if (row.numbers == 0 || (row.has_id && row.gaps == 0)) return false;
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
        if (is_copy_without_name(row)) return true;
        return row.inputs == 1 && row.gaps > 1 && row.has_id && index >= filled_end_ &&
               compared_.size() - filled_end_ > 2;
    }

    /// Whether an empty row or capitals mark a row with one cell.
    [[nodiscard]] bool is_set_off(std::size_t index) const {
        const auto label = read_label(index);
        const auto outline = outline_text(label);
        return body_.follows_empty_row(index) ||
               (outline.find_first_of("a0") == std::string::npos && label.size() > 3 &&
                usual_[lead_].count_outline(label) == 0);
    }

    /// A lone text can also be an item that has only its name so far.
    [[nodiscard]] bool is_heading(std::size_t index) const {
        const auto& row = compared_[index];
        const auto& usual = usual_[*row.label];
        const auto label = read_label(index);
        const bool is_sentence = std::ranges::count(label, ' ') >= kSentenceSpacesMin &&
                                 usual.count_outline(label) == 0 && is_at_edge(index);
        // A sheet with a sparse first column has its headings there, and not among the names.
        const bool is_name = row.label == lead_ && lead_ > body_.begin &&
                             usual.look == CellLook::words && usual_[body_.begin].count > 0;
        if (is_name && !is_sentence) return false;
        // In a list of parts, screws have neither a position nor a number.
        if (has_optional_ids_ && row.label != lead_ && usual.is_filled && !is_apart_)
            return is_set_off(index);
        return is_set_off(index) || is_sentence || is_misplaced(row) ||
               (!has_records_ && has_headings_) || (is_apart_ && index >= complete_end_);
    }

    /// Between records, words in place of figures are a question of the proposal.
    [[nodiscard]] bool has_units_or_names(std::size_t index) const {
        const auto& row = compared_[index];
        const bool has_units = (row.remarks > 0 || names_statistic(read_label(index))) &&
                               !row.words_for_figures.empty();
        if (has_units && (is_apart_ || !has_records_)) return true;
        if (has_records_)
            return is_apart_ && row.confirmed == 0 && row.words_for_figures.size() > 1;
        if (row.texts + row.numbers + row.confirmed == 0) return true;  // dashes for no unit
        if (row.gaps == 0) return row.contradictions > std::max(row.confirmed, 1);
        return row.contradictions > row.confirmed ||
               (row.confirmed == 0 && has_usual_name(body_, body_.rows[index]));
    }

    /// It has figures and at most a label, or it fills few columns after the end of the table.
    [[nodiscard]] bool is_calculation(std::size_t index) const {
        const auto& row = compared_[index];
        if (is_apart_ && index >= complete_end_ && row.gaps * 2 > usual_count_) return true;
        if (!has_only_figures(row)) return false;
        const bool is_computed =
            row.formulas == row.numbers || (row.lacks_id && row.results == row.numbers);
        const bool has_name = row.label && (usual_[*row.label].look == CellLook::words ||
                                            usual_[*row.label].look == CellLook::code);
        return is_at_edge(index) ? (row.lacks_id && !has_name) || is_apart_ || is_computed
                                 : row.lacks_id && is_computed;
    }

    Grid body_;
    std::vector<UsualCell> usual_ = learn_usual_row(body_);
    ColumnSums sums_{body_};
    int usual_count_ = 0;                     // of the cells that nearly all rows fill
    std::size_t lead_ = sheets::kColumnsMax;  // the first of them
    std::vector<RowComparison> compared_;
    std::size_t complete_end_ = 0;  // the index after the last row without a gap
    std::size_t filled_end_ = 0;    // that after the last row with several inputs
    bool has_optional_ids_ = false;
    bool has_headings_ = false;  // some are set off
    // Of the rows above the present one:
    std::set<std::size_t> breaks_;  // the number of records above each empty row, total or header
    std::size_t above_header_ = 0;  // that above the last repeated header, which begins a group
    bool has_records_ = false;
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
        case Oddity::unusual:
            return {"unusual_row", "The row has fewer or other cells than the rest."};
        case Oddity::prepared:
        case Oddity::apart:
        case Oddity::other: return {"odd_row", "The row does not look like the other rows."};
    }
    std::unreachable();
}

}  // namespace tables
