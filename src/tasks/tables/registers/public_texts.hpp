// SPDX-License-Identifier: Apache-2.0
// What an import would publish.  The command and the web application show it before they save,
// because only the values reveal that a list of people is about to go into a table of things.
#pragma once
#include <string>
#include <vector>

#include "tables/columns.hpp"
#include "tables/import_row.hpp"

namespace tables {

struct PublicText {
    std::string field;                 // its path
    std::vector<std::string> samples;  // the first three different values, cut to 80 characters
};

/// Lists the public texts and lists that the unsaved rows take from the file, in the order of its
/// columns.  Choices and references are left out, because their texts are public already.
std::vector<PublicText> list_public_texts(const ImportColumns& columns,
                                          const std::vector<ImportRow>& rows);

}  // namespace tables
