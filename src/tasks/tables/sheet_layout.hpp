// SPDX-License-Identifier: Apache-2.0
// Tells the header and the rows of data from titles, totals and footnotes.
//
// A row is skipped only if it cannot be a row of data, and each skipped row gets a note.  A row
// that may be data, but cannot be trusted, becomes faulty.
//
// Scripts rely on the rows that an import takes, so the rules that skip a row are frozen.  They do
// not apply in a chosen range.  A proposal chooses its rows with layout/odd_rows.hpp instead.
#pragma once
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sheets/sheet.hpp"
#include "tables/columns.hpp"
#include "tables/layout/total_rows.hpp"

namespace tables {

struct HeaderPosition {
    std::size_t index = 0;     // in the rows
    bool is_complete = false;  // it names all required fields
};
/// Returns the first row that names all required fields, or else the one that names most.  Throws
/// ImportError if the user has chosen a row that is empty.
HeaderPosition find_header(const sheets::Rows& rows, const client::ArgumentFields& fields,
                           const ImportChoices& choices);

class SheetLayout {
  public:
    /// The arguments must outlive the object.
    SheetLayout(const sheets::Sheet& sheet, std::size_t header_index, const ImportColumns& columns,
                const ImportChoices& choices);

    /// Returns the indexes of the rows of data.
    [[nodiscard]] const std::vector<std::size_t>& body() const { return body_; }
    [[nodiscard]] const std::vector<RowNote>& notes() const { return notes_; }
    /// Returns the number of columns before a legend.
    [[nodiscard]] std::size_t width() const { return width_; }
    /// Whether no row below the header is skipped, or is faulty because it may be no data.
    [[nodiscard]] bool takes_all_rows() const;

    /// Says why the cells of a row of data may not belong to their columns.
    [[nodiscard]] std::optional<Remark> find_fault(sheets::Row row) const;
    /// Finds a row such as `S1,Berg, Anna,Physics` that fits under the header only because it lacks
    /// an optional cell.  `find_fault` reports it if another row is shorter.
    [[nodiscard]] std::optional<Remark> find_stray_separator(sheets::Row row) const;
    /// Returns true if a cell of an ignored column, which has a line break, may contain other rows.
    [[nodiscard]] bool may_hide_rows(sheets::Row row, std::size_t column) const;

  private:
    void skip_other_rows();
    void find_legend();
    void find_usual_columns();
    void require_usual_columns();
    void classify(std::size_t index, TotalRows& totals);
    [[nodiscard]] bool has_only_idle_formulas(sheets::Row row) const;
    [[nodiscard]] bool lacks_usual_cell(sheets::Row row) const;
    [[nodiscard]] bool repeats_header(sheets::Row row) const;
    [[nodiscard]] bool is_other_header(std::vector<std::string> cells) const;
    [[nodiscard]] bool lacks_required_cell(sheets::Row row) const;
    void remove_footnotes();
    void find_footnotes_with_separators();
    void allow_trailing_separators();
    void skip(sheets::Row row, const char* code, const char* what);

    const sheets::Sheet& sheet_;
    std::size_t header_index_;
    const ImportColumns& columns_;
    std::size_t width_ = sheets::kColumnsMax;  // of the table, without a legend
    std::vector<std::size_t> usual_columns_;   // most rows fill them
    std::vector<int> idle_rows_;               // see `has_only_idle_formulas`
    std::vector<std::size_t> used_columns_;
    std::vector<std::size_t> required_columns_;    // the first one of each required field
    std::size_t cells_max_;                        // in a row, with the empty ones at its end
    std::size_t cells_min_ = sheets::kColumnsMax;  // in a row that has the required ones
    std::vector<std::size_t> body_;
    std::vector<RowNote> notes_;
    std::set<int> kept_rows_;
    std::set<int> summary_rows_;  // they fill all required columns
    int other_header_row_ = 0;    // the first that names the columns in another order
};

}  // namespace tables
