// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "sheets/sheet.hpp"
#include "sheets/zip_file.hpp"

namespace sheets {

/// Reads an OpenDocument spreadsheet.  `wanted` is `ReadOptions::sheet`.  Throws `Refusal`.
Sheet read_ods(ZipReader& zip, const std::string& wanted);

}  // namespace sheets
