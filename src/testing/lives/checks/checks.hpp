// SPDX-License-Identifier: Apache-2.0
// The promises of a register.  Each has a file, and each check throws BrokenPromise.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>

#include "lives/readings.hpp"
#include "lives/world.hpp"

namespace lives {

/// Checks the list, the export, the totals, an earlier day and the histories.
void check_node(const World& world);
/// Makes a statement, verifies it, and checks what it shows.
void check_statement(World& world, const Audit& audit);

enum class Expected : std::uint8_t { accepted, refused, either };

// sign_offs.cpp: what is shown or certified as signed is what the signer saw.  With `not author`,
// the signer wrote none of it.

Expected expect_sign_off(const Model& model, const Act& act, const SignOff& sign_off);
Expected expect_certificate(const Model& model, const Version& record);
void check_sign_offs(const Model& model, const Table& table);

// rights.cpp: users can do what the declarations allow, and nothing else.

/// For a deletion, or for a correction that passes the checks.
Expected expect_change(const Model& model, const Version& record);
/// For an action that corrects no value, so that a check may refuse it.
Expected expect_action(const Model& model, const Version& record, bool changes_values);
/// Each of `changes` differs from the present value.
Expected expect_partial_change(const Model& model, const Act& act, const Values& changes);
Expected expect_erasure(const Model& model, const Version& record, const Column& column);
/// Returns whether the product has accepted the step.  The model then has the present height.
bool check_answer(World& world, const std::string& what, Expected expected, const Refusal& refusal);

// read_rights.cpp: a partial reader sees what the rights open, and nothing else.

/// Says whether kPartialUser may read what this version of a record was given for a private column.
Expected expect_reading(const Model& model, const std::string& key, std::size_t version,
                        const Column& column);
void check_partial_reader(const World& world);

// read_log.cpp: the log of reads has all that was sent, and more only where RIGHTS.md says so.

/// It takes ten minutes, and can delete a record.
void check_read_log(World& world, const Dice& dice);

// agreement.cpp: all tables agree with the model.  A total is right, or is marked as incomplete.

/// An empty text is 0.
std::int64_t parse_cents(std::string text);
void check_rows(const Model& model, const Table& table);
void check_totals(const Model& model, const Table& table);
/// While the type of this column changes, its total must have each value that the export has.
void check_changing_total(const World& world, const Column& column);
void check_workbook_choices(const Model& model, const Statement& statement);

// cell_states.cpp: each way of reading says rightly whether a cell is empty, erased or withheld.

void check_cell_states(const World& world);

// value_memory.cpp: a node answers the same from its memory and from its disk.

void check_value_memory(const World& world);

// derived.cpp: that also holds for derived columns, which have no result if an input is gone.

void check_derived(const Model& model, const Table& table);

// views.cpp: a view of a private column counts the records that meet its condition.

/// The view of a date has the records that are due before this many days have passed.
inline constexpr int kViewDays = 7;
bool is_in_view(const Model& model, const Column& column, const Version& record);
void check_views(const World& world);
/// T1 refers to T2, so the title of T2 must find all items, but only for one who may read it.
void check_linked_search(const World& world);
/// A search for the label of a choice must find the records that have the choice.
void check_search(const World& world, const Column& column, const std::string& choice,
                  const std::string& label);

// published.cpp: a stranger gets the published columns of those records, and nothing else.

void check_published_views(const World& world);

// forms.cpp: a form takes a value for each of its columns, whatever their names and types are now.

void check_forms(const World& world);

// erasures.cpp: an erasure removes what it names and nothing else, in all places.

/// `shown` is empty if `place` has no value.
void check_cell(const Model& model, const Cell& cell, const std::string& shown,
                const std::string& place, const std::string& address);
void check_history(const Model& model, const std::string& key, const History& history);
void check_disclosures(const Model& model, const Audit& audit, const Statement& statement);
void check_erased_cells(const Model& model, const Statement& statement);

}  // namespace lives
