// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "sheets/sheet.hpp"
#include "sheets/zip_file.hpp"

namespace sheets {

/// Reads a workbook of Excel (ECMA-376).  `wanted` is `ReadOptions::sheet`.  Throws `Refusal`.
Sheet read_xlsx(ZipReader& zip, const std::string& wanted);

}  // namespace sheets
