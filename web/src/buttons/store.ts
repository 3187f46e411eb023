// SPDX-License-Identifier: Apache-2.0
// The records of contracts/buttons/buttons.jot, and what their steps mean in today's register.
import type {OfficeRecord, OfficeTemplate} from "../documents/office_records";
import {columnOf} from "../registers/served_columns";
import {t} from "../texts";
import {type Assignment, type Fault, type Steps, parseSteps} from "./steps";

export const BUTTONS: OfficeTemplate<"steps"> = {
  name: "buttons",
  collection: "record_buttons",
  singular: "record_button",
  role: "button_editor",
  members: ["steps"],
  words: () => t.buttons.template,
};

/** Version 1 of the template lacks them. */
export const RUNS = {collection: "button_runs", action: "note_button_run"};

export type SavedButton = OfficeRecord & {steps: string};
/** The columns of its steps have their present names. */
export type UsableButton = {id: string; name: string; table: string; steps: Steps};

const renameColumns = (table: string, set: Assignment[]): Assignment[] =>
  set.map(({column, formula}) => ({column: columnOf(table, column), formula}));

/** Gives the columns their present names.  The node does that inside the formulas. */
export function withPresentColumns(table: string, steps: Steps): Steps {
  const add = steps.add.map((one) => ({
    table: one.table,
    reference: columnOf(one.table, one.reference),
    set: renameColumns(one.table, one.set),
  }));
  return {...steps, set: renameColumns(table, steps.set), add};
}

export function readSteps(table: string, button: SavedButton): Steps | Fault {
  const steps = parseSteps(button.steps);
  return typeof steps === "string" ? steps : withPresentColumns(table, steps);
}
