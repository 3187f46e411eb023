// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "client/records.hpp"
#include "csv/table.hpp"
#include "registers/collection_description.hpp"
#include "sheets/xlsx_writer.hpp"

namespace tables {

/// Dates and decimals become cells of these types where a spreadsheet program has them exactly.
sheets::NumberColumn make_number_column(const registers::MemberType& type);

/// Returns the cell of a file or of a list of files, which has only names.  Returns nullopt for
/// other values.
std::optional<base::Json> find_files_cell(const base::Json& value);

/// The cells of an export, from the command or from the web application.
struct ExportSheet {
    std::string name;        // of the collection
    base::Json::Array rows;  // lists of the same length; the first one is the header
    std::vector<sheets::NumberColumn> numbers = {};

    [[nodiscard]] std::vector<std::string> header() const;
    [[nodiscard]] std::string write_csv(char separator, csv::Formulas formulas) const;
    /// Returns the bytes of an .xlsx file.  Throws RefusedError at a limit of Excel.
    [[nodiscard]] std::string write_xlsx() const;
    /// Returns the headers of the columns that have such a cell.
    [[nodiscard]] std::vector<std::string> find_columns(bool (*matches)(std::string_view)) const;
};

/// The records of an export as rows and columns.  A nested member is a column such as
/// `metadata.artist`, and a record without members is the column `value`.
class ExportTable {
  public:
    explicit ExportTable(client::ListedCollection collection,
                         registers::CollectionDescription description = {})
        : collection_{std::move(collection)}, description_{std::move(description)} {}
    void add(const client::ListedRecord& record);
    /// `order` is COLUMN, or -COLUMN for the reverse order.  Throws as `choose_columns` does.
    void sort(const std::string& order);

    /// Returns `wanted`, or all columns that the user may read if it is empty.  Throws UsageError
    /// for an unknown column, and RefusedError for one that the user may not read.
    [[nodiscard]] std::vector<std::string> choose_columns(std::vector<std::string> wanted) const;
    [[nodiscard]] ExportSheet to_sheet(const std::vector<std::string>& columns) const;
    [[nodiscard]] base::Json to_json(const std::vector<std::string>& columns) const;
    [[nodiscard]] std::size_t size() const { return rows_.size(); }
    [[nodiscard]] bool has_private_values() const { return has_private_values_; }

  private:
    void check_column(const std::string& name) const;
    void add_cells(const std::string& column, const base::Json& value);

    client::ListedCollection collection_;
    registers::CollectionDescription description_;
    std::vector<base::Json> rows_;  // objects whose members are the columns
    std::set<std::string> columns_;
    std::set<std::string> unreadable_columns_;
    bool has_private_values_ = false;
};

}  // namespace tables
