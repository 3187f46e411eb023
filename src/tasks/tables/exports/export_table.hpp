// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/records/totals_query.hpp"
#include "client/records.hpp"
#include "csv/table.hpp"
#include "registers/collection_description.hpp"
#include "sheets/xlsx_writer.hpp"

namespace tables {

/// Dates and decimals become cells of these types where a spreadsheet program has them exactly.
sheets::NumberColumn make_number_column(const registers::MemberType& type);

/// Columns have the order of the source.  Without a declaration, those that identify a record come
/// first, and those with ids of wallets last.
std::ptrdiff_t rank_column(const registers::CollectionDescription& description,
                           const std::string& name);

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
    /// Returns the bytes of an .xlsx file, which has `second` too unless it is null.  Throws
    /// RefusedError at a limit of Excel.
    [[nodiscard]] std::string write_xlsx(const ExportSheet* second = nullptr) const;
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

    /// Orders the rows by their groups, and keeps their order within each.  Throws UsageError, and
    /// RefusedError for a column that the user may not read, too many groups or an overflow.
    api::Totals add_up(const api::TotalsQuery& query, bool is_descending);

    /// Returns the columns of these members, without those that the user may not read.
    [[nodiscard]] std::vector<std::string> list_columns_of(
        const std::vector<std::string>& members) const;
    /// Returns `wanted`, or all columns that the user may read if it is empty.  Throws UsageError
    /// for an unknown column, and RefusedError for one that the user may not read.
    [[nodiscard]] std::vector<std::string> choose_columns(std::vector<std::string> wanted) const;
    [[nodiscard]] ExportSheet to_sheet(const std::vector<std::string>& columns) const;
    [[nodiscard]] base::Json to_json(const std::vector<std::string>& columns) const;
    [[nodiscard]] const registers::CollectionDescription& description() const {
        return description_;
    }
    [[nodiscard]] std::size_t size() const { return rows_.size(); }
    [[nodiscard]] std::size_t count_cells() const { return rows_.size() * columns_.size(); }
    [[nodiscard]] bool has_private_values() const { return has_private_values_; }

  private:
    void check_column(const std::string& name) const;
    void add_cells(const std::string& column, const base::Json& value);

    client::ListedCollection collection_;
    registers::CollectionDescription description_;
    /// Objects whose members are the columns.  A private value that is not known is null.
    std::vector<base::Json> rows_;
    std::set<std::string> columns_;
    std::set<std::string> unreadable_columns_;
    bool has_private_values_ = false;
};

}  // namespace tables
