// SPDX-License-Identifier: Apache-2.0
// Chooses the sheet and the encoding of a file, or asks the user.
#pragma once
#include <string_view>
#include <vector>

#include "client/argument_fields.hpp"
#include "sheets/sheet.hpp"
#include "tables/import_choices.hpp"
#include "tables/remark.hpp"

namespace tables {

struct ChosenSheet {
    sheets::Sheet sheet;
    std::vector<Question> questions = {};
    std::vector<RowNote> notes = {};
    sheets::Rows all_rows = {};  // before the selection; only for a picture
};

/// Reads all cells of the sheet that `choices` name.  Throws ImportError.
ChosenSheet read_whole_sheet(std::string_view bytes, const ImportChoices& choices);

/// Of several sheets, it proposes the only one that has columns for all required fields.
/// It has the cells that `select_table` keeps.  Throws ImportError.
ChosenSheet choose_sheet(std::string_view bytes, const client::ArgumentFields& fields,
                         const ImportChoices& choices);

}  // namespace tables
