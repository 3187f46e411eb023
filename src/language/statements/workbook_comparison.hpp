// SPDX-License-Identifier: Apache-2.0
// Compares the workbook of a statement with the one that its trails give.
//
// Cells alone would not do: a hidden row, a number format, a formula, a drawing or a further sheet
// can all mislead a reader.  So each unpacked byte must be the same, and none is parsed.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "archive/zip.hpp"
#include "sheets/workbook_writer.hpp"
#include "statements/contents.hpp"

namespace statements {

/// Refuses at the first difference.
class WorkbookComparison : public sheets::PartSink {
  public:
    /// Requires: the statement has a workbook, and outlives this.
    explicit WorkbookComparison(const Contents& contents);

    void begin_part(const std::string& name, const std::string& sheet) override;
    void write(std::string_view xml) override;
    void end_part() override;
    void finish() override;

  private:
    /// `matched` is the equal beginning of the row or other piece.
    [[noreturn]] void refuse(std::string_view matched) const;

    archive::PartInput zip_;
    std::vector<archive::Part> parts_;
    std::size_t begun_ = 0;
    std::optional<archive::PartReader> reader_;
    std::string piece_;
    std::size_t used_ = 0;  // of `piece_`
    std::string place_;
};

}  // namespace statements
