// SPDX-License-Identifier: Apache-2.0
// Decides which block of a sheet is its main table, and gives the others their names.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "design/choices.hpp"
#include "tables/layout/blocks.hpp"
#include "tables/remark.hpp"

namespace design {

struct NamedBlock {
    std::string name;  // see SheetSurvey
    tables::Block block;
    SheetChoices choices;
};

struct SheetBlocks {
    std::vector<NamedBlock> named;           // the main table is the first
    std::optional<tables::RowNote> outside;  // it names all other cells
    bool has_only_titles = true;             // beside the main table
};

/// Whether a name is that of a block beside the main table.  No sheet has a colon in its name.
bool names_other_block(const std::string& name);
bool names_block_of(const std::string& name, const std::string& sheet);

/// Returns the choices of a block for a change.  At first they are those for all sheets, but only a
/// main table has those about rows.
SheetChoices& choose_block(Choices& choices, const std::string& name);

/// Throws tables::ImportError.
SheetBlocks name_blocks(const sheets::Sheet& sheet, const Choices& choices);

/// Whether a block beside the main one becomes a table without the user's wish.
bool is_clearly_table(const tables::Block& block);

}  // namespace design
