// SPDX-License-Identifier: Apache-2.0
// The steps of a life.  Each draws its details, adds a line to the story, acts on the product, and
// tells the model what the product has accepted.
#pragma once
#include <string>
#include <vector>

#include "lives/dice.hpp"
#include "lives/world.hpp"

namespace lives {

struct Step {
    World& world;
    Dice dice;
    int number = 0;  // makes new names unique
};

struct StepKind {
    const char* name;
    int weight;
    /// Returns false if the register has nothing that the step suits, or if it was rightly refused.
    bool (*run)(const Step&);
};

/// The first one creates a record.
std::vector<StepKind> list_record_steps();
std::vector<StepKind> list_design_steps();
std::vector<StepKind> list_reader_steps();

/// Returns an act of someone who may change the record.  It has a reason if it needs one.
Act draw_act_with_reason(const Step& step, const Version& record);
/// Adds records in both districts, and corrects some, whatever the life has left.
void add_district_records(const Step& step);
/// Renames the column `visit`, and adds a view of the visits that are still to come.
void rename_and_watch_visits(const Step& step);
/// The designer writes the certificate anew.  The sign-offs that it accepted must still count.
void redeclare_certificate(const Step& step);
/// Ends a life by showing that no record is stuck.
void correct_and_delete_all(const Step& step);
/// Changes some values, and fills in each required one.
void correct_record(const Step& step, const Version& record);
/// Closes, erases and retires the register.  No private value may outlast that.
void retire_register(const Step& step);

}  // namespace lives
