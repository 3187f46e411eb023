// SPDX-License-Identifier: Apache-2.0
// sheets: any XML in an .xlsx file gives rows of valid text, or a refusal.  The lines of the input
// are a sheet, the shared strings, the styles and the settings, because a changed archive would
// only fail its checksum.
#include <array>

#include "sheet_checks.hpp"
#include "sheets/sheet_fixture.hpp"

FUZZ(input) {
    std::array<std::string, 4> parts;
    for (auto& part : parts) {
        part = input.substr(0, input.find('\n'));
        input.remove_prefix(std::min(input.size(), part.size() + 1));
    }
    read_checked_sheet(sheets::make_xlsx({{parts[0], parts[0]}, parts[1], parts[2], parts[3]}));
}
