// SPDX-License-Identifier: Apache-2.0
// The command that `jotchain contract new --from` prints for the import of a table.
#pragma once
#include <string>
#include <string_view>

#include "design/proposal.hpp"
#include "lang/compiler.hpp"

namespace programs {

struct ImportedTable {
    std::string file;
    std::string_view bytes;
    bool needs_sheet = false;
    bool is_other_block = false;  // beside the main table of its sheet
};

/// It has only the options without which the import would read the file in another way.
std::string write_import_command(const ImportedTable& table, const design::ProposedSheet& sheet,
                                 const lang::Contract& compiled);

}  // namespace programs
