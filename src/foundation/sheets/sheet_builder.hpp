// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <bitset>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sheets/sheet.hpp"

namespace sheets {

inline constexpr std::size_t kSheetsMax = 1'000;
inline constexpr std::size_t kCellBytesMax = 1 << 20;
inline constexpr std::size_t kNamesMax = 1'000;  // of ranges or validations; others are ignored

/// Appends to the text of a cell.  Throws `Refusal` above `kCellBytesMax`.
void append_to_cell(std::string& text, std::string_view piece);

/// Gets the sheets of a workbook one after the other, and keeps the one that the user wants.  A
/// sheet that exceeds a limit does not keep the user from importing another one.  All methods can
/// throw `Refusal`.
class SheetBuilder {
  public:
    /// `wanted` is `ReadOptions::sheet`.
    SheetBuilder(Format format, std::string wanted);

    void begin_sheet(std::string name, bool is_hidden);
    /// Returns false if the rest of this sheet can be skipped.
    [[nodiscard]] bool needs_rows() const;
    /// Rows and columns must ascend.
    void add_cell(std::uint64_t row, std::uint64_t column, const Cell& cell);
    void add_formula(std::uint64_t row, std::uint64_t column, std::string_view text);
    void end_row(bool is_hidden);
    void hide_columns(std::uint64_t first, std::uint64_t count);
    void merge(const CellRange& range);
    void add_extra(Extra kind, const std::optional<CellRange>& place = {});
    void add_link(const CellRange& range, std::string_view address);
    void add_drop_down(const CellRange& range, std::string_view source);
    void end_sheet();
    /// Requires: the sheet with this name has ended.
    void declare_table(std::string_view sheet, DeclaredTable table);
    /// A drop-down can have the name as its source.  A name with several meanings has none.
    void name_range(std::string_view name, std::string_view reference);

    /// The result has no rows if no sheet has a value.
    Sheet finish();

  private:
    struct Draft {
        SheetChoice choice;
        int rank = 0;  // how well the sheet fits the user's wish; 0 if it is not to be kept
        Rows rows{};
        std::optional<Refusal> refusal{};
        std::bitset<kColumnsMax> hidden_columns{};
        std::vector<CellRange> merges{};
        std::map<std::size_t, std::vector<CellFormula>> formulas{};
        /// The index in `formulas`, by the column and by the text of a copy in the last row.
        std::map<std::pair<std::size_t, std::string>, std::size_t> formula_indexes{};
        std::vector<DeclaredTable> tables{};
        std::map<Extra, ExtraPlaces> extras{};
        std::map<std::size_t, std::vector<DropDown>> drop_downs{};
        std::map<std::pair<int, std::size_t>, std::string> links{};
        std::size_t link_bytes = 0;
        std::size_t drop_down_count = 0;
        std::uint64_t row = 0;
        std::uint64_t next_column = 0;
        bool has_first_row = false;
    };
    [[nodiscard]] int rank_sheet(const std::string& name, bool is_hidden) const;
    void keep_refusal(const Refusal& refusal);

    Sheet sheet_;
    std::string wanted_;
    std::map<std::string, std::string> named_ranges_;
    Draft current_;
    Draft best_;
    std::size_t sheet_count_ = 0;
    std::size_t visible_count_ = 0;
    int refusal_count_ = 0;
};

}  // namespace sheets
