// SPDX-License-Identifier: Apache-2.0
// Writes the parts of an .xlsx file row by row, and keeps none of the rows.
//
// The verifier of a statement compares these bytes, so they must not change for the same cells.
#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "archive/zip.hpp"
#include "base/json.hpp"
#include "sheets/xlsx_writer.hpp"

namespace sheets {

inline constexpr std::size_t kExcelRowsMax = 1 << 20;
inline constexpr std::size_t kExcelColumnsMax = 1 << 14;
inline constexpr std::size_t kExcelCellUnitsMax = 32'767;  // of UTF-16

/// Gets the parts of a workbook, one after the other.
class PartSink {
  public:
    virtual ~PartSink() = default;
    /// `sheet` is empty unless the part is a sheet.
    virtual void begin_part(const std::string& name, const std::string& sheet) = 0;
    /// Each row is one piece.
    virtual void write(std::string_view xml) = 0;
    virtual void end_part() = 0;
    virtual void finish() = 0;
};

/// Appends the workbook to the output.
class ZipSink : public PartSink {
  public:
    explicit ZipSink(archive::Output& output) : zip_{output} {}
    void begin_part(const std::string& name, const std::string& /*sheet*/) override {
        zip_.begin_part(name, archive::Packing::deflated);
    }
    void write(std::string_view xml) override { zip_.write(xml); }
    void end_part() override { zip_.end_part(); }
    void finish() override { zip_.finish(); }

  private:
    archive::ZipWriter zip_;
};

/// The numbers are those of the styles in the file.
enum class CellStyle : std::uint8_t { general = 0, text = 1, integer = 2, heading = 3, lines = 4 };

/// Returns `general` for a Boolean, `integer` for one that Excel keeps, and otherwise `text`.
CellStyle choose_cell_style(const base::Json& value);
/// Returns a name such as AB1.  Both arguments count from 0.
std::string name_cell(std::size_t row, std::size_t column);

struct SheetColumn {
    std::size_t width = 10;  // in characters
    /// Of the cells that a user adds.  With `lines`, texts wrap.
    CellStyle style = CellStyle::text;
    NumberColumn numbers = {};
};

struct SheetPlan {
    /// At most 24 characters if it can be taken, and none that Excel or XML reserve.  A name that
    /// is taken gets a number.
    std::string name;
    std::vector<SheetColumn> columns;
    base::Json::Array header;
    int rank = 0;  // the workbook shows sheets with a lower one first
};

/// Cells are as `write_xlsx` describes them.  Requires: none exceeds the limit of Excel, and no row
/// has more cells than the sheet has columns.
class WorkbookWriter {
  public:
    explicit WorkbookWriter(PartSink& sink) : sink_{sink} {}

    void begin_sheet(SheetPlan plan);
    /// A full sheet is continued in another one with the same header.
    void add_row(std::span<const base::Json> cells);
    void end_sheet();
    /// See Sheet::has_marks.
    void finish(bool has_marks = false);

  private:
    struct WrittenSheet {
        std::string name;
        int rank = 0;
        std::size_t number = 0;  // from 1
    };

    void open_sheet();
    [[nodiscard]] std::string find_free_name() const;
    std::size_t find_style(const SheetColumn& column);
    void add_cell(std::size_t column, const base::Json& value);
    void add_part(const std::string& name, const std::string& xml);
    [[nodiscard]] std::string write_styles() const;

    PartSink& sink_;
    std::vector<WrittenSheet> sheets_;
    std::vector<std::string> formats_;  // of the columns with numbers
    SheetPlan plan_;
    std::size_t row_ = 0;
    std::string xml_;  // of the row
};

}  // namespace sheets
