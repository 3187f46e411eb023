// SPDX-License-Identifier: Apache-2.0
// Proposes a register for the sheets of a file.  The command and the node's endpoint both use it.
//
// Without choices, each member gets a type that all its cells fit without a doubt
// (tables/doubts.hpp), so the register takes every row.  It changes no value, except for the
// few odd cells that the notes of a column name.  The source becomes public.  So its limits are
// round numbers, and a private column gets choices only with `takes_drop_downs`.  A cell that its
// drop-down does not offer then does not fit.
#pragma once
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "design/columns/keys.hpp"
#include "design/file_survey.hpp"
#include "design/member.hpp"
#include "design/names.hpp"
#include "tables/import_choices.hpp"

namespace design {

/// A type that at least half of the cells of a column fit.
struct PossibleType {
    Kind kind = Kind::string;
    std::size_t misfits = 0;
    std::size_t target = 0;                       // of a ref: the index of its sheet
    int row = 0;                                  // the number of the first misfit
    bool has_list_table = false;                  // the target is made of the drop-down
    std::optional<std::size_t> name_column = {};  // of the target, if the cells are not its keys
    std::string registered = {};                  // the target, if the register has it already

    /// Returns the name of the kind, `table`, `ref:2` for a reference to the second sheet, or
    /// `ref:people` for one to a table that is registered.
    [[nodiscard]] std::string name() const;
};

struct ProposedColumn {
    Member member = {};
    bool is_left_out = false;
    std::vector<PossibleType> types = {};
    PossibleType type = {};
    /// The type that the column would have got, if a few cells had not made it a text.
    std::optional<PossibleType> missed_type = {};
    /// The first cell that a type would not keep: the chosen one, or that which all cells fit.
    std::optional<tables::RowNote> doubt = {};
    /// If its cells have a formula: whether it is computed, or why it becomes values.
    std::optional<tables::Remark> formula = {};
    bool names_rows = false;  // the import of another sheet finds the records by it
    bool has_blanks = false;
    std::vector<tables::RowNote> notes = {};  // what becomes of its odd cells
    /// Its values are among the keys of that table, but perhaps by chance.
    std::optional<PossibleType> doubtful_reference = {};
};

/// It has the same index and columns as its survey.
struct ProposedSheet {
    std::string collection = {};  // empty if the sheet is left out
    std::string singular = {};
    std::string label = {};
    std::vector<ProposedColumn> columns = {};
    std::vector<std::size_t> key = {};           // empty if no columns are the key
    std::optional<std::size_t> missed_key = {};  // see `find_missed_key`
    KeyFaults key_faults = {};                   // of that column, or of a key of the user's choice
    std::vector<tables::Question> questions = {};
    tables::ImportChoices import = {};  // for the action `create_SINGULAR`
    std::string sign_off = {};          // the name of its member, if one is chosen
    std::optional<Member> number = {};  // the running number, which is the key instead of columns
    bool is_owned = false;
    std::vector<tables::RowNote> notes = {};  // what is left behind; the 21st counts the rest
    std::string role = {};                    // that may write
    bool has_doubtful_key = false;            // it is no id, and the user has not named it
    bool is_registered = false;               // see RegisteredTable
    /// It has ids, but is not the key unless the user agrees: see `RowId`.
    std::optional<std::size_t> possible_key = {};

    [[nodiscard]] bool has_private_members() const;
};

struct Proposal {
    std::string contract;
    std::vector<ProposedSheet> sheets;
    std::vector<std::size_t> order;  // of the import: a sheet follows those to which it refers
    /// It is empty while a question is open or a sheet lacks a key, if all sheets are left out, and
    /// with an obstacle.
    std::string source;
    std::optional<tables::Remark> obstacle = {};  // why no contract has room: see contract_room.hpp
};

/// A table of the register, in the form of a sheet that is left out.  New sheets can refer to it.
struct RegisteredTable {
    SheetSurvey survey;
    ProposedSheet sheet;
    std::vector<std::size_t> targets = {};  // the columns with its keys and its names
};

/// The contract that gets the sheets, and the names that are taken.
struct ProposalContext {
    std::string contract;
    Names collections = {};
    Names singulars = {};
    Names members = {};
    std::vector<RegisteredTable> tables = {};
};

/// `choices` must read the file as they did for the surveys.  `tick` is as for `survey_file`.
/// Throws tables::ImportError.
Proposal propose(
    const std::vector<SheetSurvey>& surveys, const Choices& choices,
    const std::function<void()>& tick = [] {});
/// The result has only the new sheets, also in its source.  The caller checks the roles.
Proposal propose_within(const ProposalContext& context, std::vector<SheetSurvey> surveys,
                        const Choices& choices, const std::function<void()>& tick);

}  // namespace design
