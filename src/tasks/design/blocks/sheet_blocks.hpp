// SPDX-License-Identifier: Apache-2.0
// Decides which block of a sheet is its main table, and gives the others their names.
#pragma once
#include <cstdint>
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
    std::string origin = name;  // the block from which the user has split it
    std::string title = {};     // of such a block: the heading with which it begins
    /// If it has no header of its own, the first row of that of `origin`.
    std::uint64_t borrowed_row = 0;
    bool keeps_doubtful_rows = false;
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

/// Returns 0 if the block has no header, or until the user has answered: no cell of a possible
/// record may become a name.
int choose_header_row(const NamedBlock& named);

/// Whether a block beside the main one becomes a table without the user's wish.
bool is_clearly_table(const tables::Block& block);

}  // namespace design
