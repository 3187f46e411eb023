// SPDX-License-Identifier: Apache-2.0
// One change of a register, as the user has chosen it in a form.  A `column` is a name in the
// source, a `choice` is a stored text, and a `label` is what people read.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "design/choices.hpp"
#include "design/member.hpp"
#include "design/retiring/retired_names.hpp"
#include "registers/condition.hpp"

namespace design {

/// The type of a new or a converted column.
struct NewType {
    Kind kind = Kind::string;
    bool is_private = false;
    std::size_t decimals = 2;
    std::vector<std::string> choices = {};
    std::string target = {};                      // the table of a reference
    std::optional<std::int64_t> characters = {};  // the greatest length of a text
    std::string pattern = {};                     // of a number of the office

    /// The result lacks `characters`, which require_length must check first.
    [[nodiscard]] Member make_column(std::string label) const {
        return {.label = std::move(label),
                .kind = kind,
                .decimals = decimals,
                .choices = choices,
                .target = target,
                .is_private = is_private,
                .pattern = pattern};
    }
};

struct AddColumn {
    std::string label;
    NewType type = {};
    /// What old records get, as the ledger spells it.  Without it, the column is optional.
    std::string default_value = {};
};

struct RenameColumn {
    std::string column;
    std::string label;          // the new name is made of it
    std::string language = {};  // the label in this language changes too
};

struct RemoveColumn {
    std::string column;
};

/// See conversion.hpp.
struct ConvertColumn {
    std::string column;
    std::string old_label;  // of the values that are not converted yet
    NewType type = {};
    std::string missing_message = {};  // for a record that lacks a required value
};

struct SetLength {
    std::string column;
    std::optional<std::int64_t> characters = {};
};

struct SetRequired {
    std::string column;
    bool is_required = true;
};

struct SetFormula {
    std::string column = {};                   // empty for a new one
    std::string label = {};                    // of a new column
    std::string formula = {};                  // in the notation of formula.hpp
    std::optional<std::size_t> decimals = {};  // of the result
    std::string language = {};                 // of the labels in the formula
};

struct AddChoices {
    std::string column;
    std::vector<std::string> choices;
};

struct RenameChoice {
    std::string column;
    std::string choice;
    std::string label;
    std::string language = {};  // the label in this language changes too
};

struct ColourChoice {
    std::string column;
    std::string choice;
    std::string colour;  // empty for none
};

struct RetireChoice {
    std::string column;
    std::string choice;
};

struct SetFirstState {
    std::string column;
    std::string choice;
};

struct AddCheck {
    registers::Conditions where;
    std::string message = {};
};

struct RemoveCheck {
    std::string condition;  // as registers::Check::source has it
};

struct AddSignOff {
    SignOffChoices sign_off;
};

struct SetCertificate {
    std::string title;
    std::vector<std::string> columns;
    std::vector<std::string> roles;    // that issue it
    registers::Conditions where = {};  // it is valid while they hold
    std::string until = {};            // the column with its last day, if there is one
};

struct AddView {
    std::string name;
    registers::Conditions where = {};
    bool needs_attention = false;
    std::string sort = {};   // COLUMN or -COLUMN
    std::string group = {};  // COLUMN, month:COLUMN or year:COLUMN
    std::vector<std::string> columns = {};
    std::vector<std::string> published = {};
};

struct PublishView {
    std::string name;
    std::vector<std::string> columns;  // without any, the view is no longer published
};

struct RemoveView {
    std::string name;
};

struct SetForm {
    std::string name;
    std::vector<std::string> columns = {};
    std::string introduction = {};
    bool is_new = true;  // otherwise it replaces the form with this name
    std::string office = {};
    std::string declaration = {};
};

struct RemoveForm {
    std::string name;
};

struct SetRight {
    std::string verb;  // create, create_any, update, delete, erase, limit or read
    std::vector<std::string> roles = {};
    std::vector<std::string> columns = {};  // empty for all
    registers::Conditions where = {};       // only for `read`
    bool is_given = true;                   // otherwise the roles lose it
};

/// The change of a column from one choice to another.
struct Transition {
    std::string column;
    std::string from;
    std::string to;
};

struct SetStep {
    Transition transition;
    std::vector<std::string> roles = {};
    std::string label = {};  // of its button
    bool needs_reason = false;
};

struct RemoveStep {
    Transition transition;
};

/// The new table has a running number and one text column.  It follows the table of the edit, as
/// second_workbook/added_tables.hpp says, and has its owners.
struct AddTable {
    std::string label;
    std::string column_label;
    bool is_column_private = false;
    std::string number_label = "No.";
    RetiredNames retired = {};
};

// retiring/table_edits.hpp describes the following three.
struct CloseTable {};
struct CloseAllTables {};
struct RemoveTable {};

/// It is about a table without a history.  See history_edits.hpp.
struct DecideHistory {
    bool is_kept = true;
};

struct SetTimeZone {
    std::string name;  // empty for none
};

struct SetGroup {
    std::string name;  // of the group of tables; empty for none
};

/// The names in the source stay, so programs keep working.
struct RenameTable {
    std::string label;
    std::string singular_label = {};  // if it is empty, the present one stays
    std::string language = {};        // the labels in this language change too
};

/// Makes a version that has only the corrections of upgrading/corrections.hpp.
struct NoChange {};

/// See upgrading/template_upgrade.hpp.
struct UpgradeTemplate {};

using Change =
    std::variant<NoChange, AddColumn, RenameColumn, RemoveColumn, ConvertColumn, SetLength,
                 SetRequired, SetFormula, AddChoices, RenameChoice, ColourChoice, RetireChoice,
                 SetFirstState, AddCheck, RemoveCheck, AddSignOff, SetCertificate, AddView,
                 PublishView, RemoveView, SetForm, RemoveForm, SetRight, SetStep, RemoveStep,
                 AddTable, CloseTable, CloseAllTables, RemoveTable, SetTimeZone, SetGroup,
                 RenameTable, DecideHistory, UpgradeTemplate>;

struct Edit {
    std::string table;  // NoChange, SetTimeZone and UpgradeTemplate need none
    Change change;
};

}  // namespace design
