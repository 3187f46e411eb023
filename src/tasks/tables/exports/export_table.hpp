// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/records/totals_query.hpp"
#include "client/records.hpp"
#include "csv/table.hpp"
#include "registers/table.hpp"
#include "sheets/xlsx_writer.hpp"
#include "tables/exports/export_row.hpp"
#include "tables/exports/scratch_rows.hpp"
#include "tables/private_file.hpp"

namespace tables {

/// Dates and decimals become cells of these types where a spreadsheet program has them exactly.
sheets::NumberColumn make_number_column(const registers::ColumnType& type);

/// Columns have the order of the source.  Without a declaration, those that identify a record come
/// first, and those with ids of wallets last.
std::ptrdiff_t rank_column(const registers::Table& description, const std::string& name);

/// The cells of an export, from the command or from the web application.
struct ExportSheet {
    std::string name;  // of the collection
    ScratchRows rows;  // lists of the same length; the first one is the header
    std::vector<sheets::NumberColumn> numbers = {};

    [[nodiscard]] std::vector<std::string> header() const;
    [[nodiscard]] std::string write_csv(char separator, csv::Formulas formulas) const;
    /// Each piece has whole rows.
    void write_csv(char separator, csv::Formulas formulas, const ByteSink& sink) const;
    /// Writes a list with an object for each row.
    void write_json(const ByteSink& sink) const;
    /// Writes an .xlsx file, which has `second` too unless it is null.  At a limit of Excel, it
    /// throws RefusedError and writes nothing.
    void write_xlsx(const ByteSink& sink, const ExportSheet* second = nullptr) const;
    /// Returns the headers of the columns that have such a cell.
    [[nodiscard]] std::vector<std::string> find_columns(bool (*matches)(std::string_view)) const;
};

/// The records of an export as rows and columns.  A nested member is a column such as
/// `metadata.artist`, and a record without members is the column `value`.  A derived column
/// without a result has its cause, such as `#withheld`.
class ExportTable {
  public:
    /// `collection` is from client::request_collection, and `described` from its contract.
    explicit ExportTable(registers::SharedTable collection, const registers::Table& described = {})
        : collection_{std::move(collection)}, description_{described.with_derived()} {}

    void add(const client::ListedRecord& record);
    /// `order` is COLUMN, or -COLUMN for the reverse order.  Throws as `choose_columns` does.
    void sort(const std::string& order);
    /// Puts 2 before 10 if the keys are running numbers.  A node lists keys by their bytes.
    void sort_running_numbers();

    /// Orders the rows by their groups, and keeps their order within each.  Throws UsageError, and
    /// RefusedError for a column that the user may not read, too many groups or an overflow.
    /// `outdated` has the keys of the records that lack the result of a formula.
    api::Totals add_up(const api::TotalsQuery& query, bool is_descending,
                       const std::set<std::string>& outdated = {});
    /// Adds a column that no record has.  `make` may return null.
    /// Returns whether any row has got a cell.
    bool derive_column(const std::string& name,
                       const std::function<base::Json(const ExportRow&)>& make);

    /// Returns the columns of these members, without those that the user may not read.
    [[nodiscard]] std::vector<std::string> list_columns_of(
        const std::vector<std::string>& members) const;
    /// Returns `wanted`, or all columns that the user may read if it is empty.  Throws UsageError
    /// for an unknown column, and RefusedError for one that the user may not read.
    [[nodiscard]] std::vector<std::string> choose_columns(std::vector<std::string> wanted) const;
    [[nodiscard]] ExportSheet to_sheet(const std::vector<std::string>& columns) const;
    [[nodiscard]] const registers::Table& description() const { return description_; }
    [[nodiscard]] const registers::SharedTable& collection() const { return collection_; }
    [[nodiscard]] std::size_t size() const { return rows_.size(); }
    [[nodiscard]] std::size_t count_cells() const { return rows_.size() * columns_.size(); }
    /// Counts the stored cells whose values the node has not received yet.
    [[nodiscard]] std::size_t count_undelivered() const { return undelivered_; }
    [[nodiscard]] bool has_private_values() const { return has_private_values_; }

  private:
    /// A column that some record has.
    struct UsedColumn {
        registers::ColumnType type;
        bool has_value = false;    // in some row
        bool is_withheld = false;  // in some row, for lack of a right

        /// A `read` right can open a column in some rows only.  One such row makes it readable.
        [[nodiscard]] bool is_unreadable() const {
            return is_withheld && !(has_value && type.is_private);
        }
    };

    UsedColumn& use_column(const std::string& name);
    [[nodiscard]] bool is_unreadable(const std::string& column) const;
    [[nodiscard]] ExportRow read_row(std::size_t index) const;
    [[nodiscard]] bool is_derived(const std::string& column) const;
    /// Whether the value is from before a change of type, and the present type cannot read it.
    [[nodiscard]] bool is_misfit(const ExportRow& row, const std::string& column) const;
    void check_column(const std::string& name) const;
    /// Each part of an object becomes a column.
    void add_cell(ExportRow& row, const std::string& column, const registers::Cell& cell);
    void add_missing(ExportRow& row, const std::string& column, const registers::Missing& missing);

    registers::SharedTable collection_;
    registers::Table description_;
    ScratchRows rows_;  // each is a packed ExportRow
    std::map<std::string, UsedColumn, std::less<>> columns_;
    std::size_t undelivered_ = 0;
    bool has_private_values_ = false;
};

}  // namespace tables
