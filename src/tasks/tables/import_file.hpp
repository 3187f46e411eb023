// SPDX-License-Identifier: Apache-2.0
// Reads a file for an import.  The command and the endpoint of the web application both use it.
//
// 1. The bytes become rows of cells (sheet_choice.hpp).
// 2. The header is found, and the rows that are no data are left out (sheet_layout.hpp).
// 3. The columns get their fields (ImportColumns).
// 4. Each column is surveyed as a whole, and then its cells are read (FieldReader).
// A step that cannot decide adds a question.  The user answers it in ImportChoices.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/clock.hpp"
#include "client/normal_texts.hpp"
#include "client/organisations/party_names.hpp"
#include "tables/fields/field_reader.hpp"
#include "tables/layout/odd_rows.hpp"
#include "tables/layout/sheet_picture.hpp"
#include "tables/registers/computed_columns.hpp"
#include "tables/sheet_choice.hpp"
#include "tables/sheet_layout.hpp"

namespace tables {

struct FileFormat {
    std::string kind;      // csv, xlsx or ods
    std::string encoding;  // of CSV
    char separator = ',';
    std::string sheet;  // of a workbook
    std::vector<std::string> sheets = {};
};

/// Uses neither the network nor the disk.  Time and memory are linear in the size of the file.
class ImportFile {
  public:
    /// The clock decides the century of a short year, and which dates are unlikely.
    /// Throws ImportError.
    ImportFile(std::string_view bytes, const client::ArgumentFields& fields,
               const ImportChoices& choices, const client::Clock& clock = client::machine_clock());
    ImportFile(ChosenSheet chosen, const client::ArgumentFields& fields, ImportChoices choices,
               const client::Clock& clock = client::machine_clock());
    ImportFile(const ImportFile&) = delete;
    ImportFile& operator=(const ImportFile&) = delete;

    /// Returns the open questions, and those that have a proposal.
    [[nodiscard]] const std::vector<Question>& questions() const { return questions_; }
    [[nodiscard]] bool has_open_questions() const;
    /// Returns an action or a fault for each row of data.  `texts` may ask the node for keys.
    /// Without `parties`, a cell must have the id of an organisation or a wallet, and not its name.
    /// Throws ImportError if a question is open.
    [[nodiscard]] std::vector<ImportRow> read_rows(client::NormalTexts& texts,
                                                   client::PartyNames* parties = nullptr) const;

    /// Whether another reading of the file has the same header, and takes the same rows.
    [[nodiscard]] bool has_same_rows(const ImportFile& other) const;
    [[nodiscard]] FileFormat format() const;
    /// See sheets::Sheet.
    [[nodiscard]] bool has_marks() const { return sheet_.has_marks; }
    [[nodiscard]] int header_row() const { return sheet_.rows[header_index_].number(); }
    [[nodiscard]] const std::vector<std::string>& header() const { return columns_.header(); }
    [[nodiscard]] const ImportColumns& columns() const { return columns_; }
    /// Says what is left behind, such as comments and the rows that are no data.
    [[nodiscard]] const std::vector<RowNote>& notes() const { return notes_; }
    /// Returns the number of rows of data.
    [[nodiscard]] std::size_t size() const { return layout_.body().size(); }
    /// Returns what the cells of a row of data show, with the user's edits.
    [[nodiscard]] std::vector<std::string> cells(std::size_t index) const;
    /// Returns nothing unless the choices ask for a picture, and a cell is left out or a row is
    /// odd.
    [[nodiscard]] std::optional<SheetPicture> draw() const;

  private:
    struct Source {
        FieldReader reader;
        std::vector<std::size_t> columns;
    };
    void survey_columns(const client::Clock& clock);
    std::optional<Question> survey(Source& source) const;
    /// Returns the cell of the file, or the user's edit of it.
    [[nodiscard]] sheets::Cell find_written_cell(sheets::Row row, std::size_t column) const;
    /// The same, but a mark is an empty cell, and a text that looks like one has no apostrophe.
    [[nodiscard]] sheets::Cell find_cell(sheets::Row row, std::size_t column) const;
    /// The result may refer to `joined`.
    [[nodiscard]] sheets::Cell join_cells(sheets::Row row, const Source& source,
                                          std::string& joined) const;
    [[nodiscard]] std::optional<Remark> find_shape_fault(sheets::Row row) const;
    [[nodiscard]] std::optional<Remark> make_action(sheets::Row source_row,
                                                    client::NormalTexts& texts,
                                                    client::PartyNames* parties,
                                                    ImportRow& row) const;
    void read_computed_cells(sheets::Row source_row, ImportRow& row) const;
    [[nodiscard]] std::vector<OddRow> list_odd_rows() const;
    void warn_of_odd_rows(std::vector<ImportRow>& rows) const;
    void warn_of_shape(sheets::Row source_row, ImportRow& row) const;

    sheets::Sheet sheet_;
    ImportChoices choices_;
    std::size_t header_index_;
    ImportColumns columns_;
    SheetLayout layout_;
    client::ArgumentFields erasable_fields_;  // no private field and no reason is required
    std::vector<Source> sources_;             // of the fields that have a column
    std::vector<ComputedColumn> computed_columns_ = find_computed_columns(columns_);
    std::vector<Source> computed_sources_;  // of those that can be read without a question
    std::vector<Question> questions_;
    std::vector<RowNote> notes_;
    sheets::Rows all_rows_;  // see ChosenSheet
};

}  // namespace tables
