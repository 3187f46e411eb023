// SPDX-License-Identifier: Apache-2.0
// Inside this module, a reader throws `Refusal`, and `read_sheet` catches it.
#pragma once
#include <cstddef>
#include <string>

#include "sheets/sheet.hpp"

namespace sheets {

/// These hold for one sheet.  A workbook can repeat a text or a cell any number of times.
inline constexpr std::size_t kTextBytesMax = 64 << 20;
inline constexpr std::size_t kCellsMax = 10'000'000;

[[noreturn]] inline void refuse_size(std::size_t limit, const std::string& unit) {
    throw Refusal{"too_large", "The file has more than " + std::to_string(limit) + ' ' + unit +
                                   ". Split it into several files."};
}

[[noreturn]] inline void refuse_damaged(const std::string& cause) {
    throw Refusal{"damaged", "The workbook is damaged: " + cause +
                                 ". Open it in your spreadsheet program, and save it again."};
}

[[noreturn]] inline void refuse_format(const std::string& format) {
    throw Refusal{"other_format", "This is " + format +
                                      ". Save the table in your spreadsheet program as .xlsx, "
                                      ".ods or \"CSV UTF-8\"."};
}

[[noreturn]] inline void refuse_encrypted() {
    throw Refusal{"encrypted", "The file is encrypted. Open it in your spreadsheet program, and "
                               "save a copy without a password."};
}

}  // namespace sheets
