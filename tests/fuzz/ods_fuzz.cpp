// SPDX-License-Identifier: Apache-2.0
// sheets: any content.xml in an .ods file gives rows of valid text, or a refusal.
#include "sheet_checks.hpp"
#include "sheets/zip_file.hpp"

FUZZ(input) { read_checked_sheet(sheets::write_zip({{"content.xml", std::string{input}}})); }
