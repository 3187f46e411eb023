// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sheets/sheet.hpp"

namespace sheets {

/// Finds the values of drop-downs, which can be in another sheet of the file.
class DropDownReader {
  public:
    /// `bytes` is the file, and must outlive the object.
    explicit DropDownReader(std::string_view bytes) : bytes_{bytes} {}

    /// Returns the values of a drop-down of `sheet`, in their order.  Returns none if they are more
    /// than `max`, or if a formula computes them.  It may read the file again.
    std::vector<std::string> list_values(const Sheet& sheet, const DropDown& list, std::size_t max);

  private:
    const Rows& find_rows(const Sheet& sheet, const std::string& name);

    std::string_view bytes_;
    std::string other_name_;  // of the sheet that was read last
    Rows other_rows_;
};

}  // namespace sheets
