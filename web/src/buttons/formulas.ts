// SPDX-License-Identifier: Apache-2.0
// The node reads and computes the formulas of a button.
import type {DesignCheckedFormula, DesignRecordValues, DesignValues} from "jotchain/api";
import {requestValues} from "../designer/requests";
import {describeRefusal} from "../designer/submit";
import {FileError} from "../import/preview";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {memberOf, textOf} from "../state/descriptions";
import {language, t} from "../texts";
import "../texts/en/columns";
import {labelOf, writeToday} from "../texts/format";
import {type Steps, listAssignments} from "./steps";

/** `text` is a formula as the user types it, and `source` as a button stores it. */
type Form = "text" | "source";
type ReadFormula = Record<Form | "fault", string> & Pick<DesignCheckedFormula, "exposures">;

const KEYS_MAX = 100;

function request(
  table: string,
  steps: Steps,
  form: Form,
  keys: string[],
  signal: AbortSignal,
): Promise<DesignValues> {
  const formulas = listAssignments(table, steps).map((one) => ({
    collection: one.table,
    column: one.column,
    [form]: one.formula,
  }));
  const outlook = {edits: steps.set.length, adds_to: steps.add.map((one) => one.table)};
  return requestValues(
    {collection: table, language: language.value, today: writeToday(), keys, formulas, ...outlook},
    signal,
  );
}

const describeFault = ({refusal}: DesignCheckedFormula): string =>
  !refusal
    ? ""
    : textOf(memberOf(t.buttons.refusals, refusal.code)) || describeRefusal(new FileError(refusal));

/** Returns both forms of each formula, or its fault, in the order of `listAssignments`. */
export async function readFormulas(
  table: string,
  steps: Steps,
  form: Form,
  signal: AbortSignal,
): Promise<ReadFormula[]> {
  const given = listAssignments(table, steps);
  if (given.length === 0) return [];
  return (await request(table, steps, form, [], signal)).formulas.map((one, at) => ({
    text: one.text ?? given[at].formula,
    source: one.source ?? given[at].formula,
    fault: describeFault(one),
    exposures: one.exposures,
  }));
}

/** Says why a formula has no result. */
export const describeCause = (cause: string): string =>
  textOf(memberOf(t.formula.marks, cause)) || t.formula.marks.invalid;

export const labelColumn = (table: string, column: string): string =>
  labelIn(scopeOfCollection(table), [column]);

/** Returns the results for each record that exists.  Throws if a formula no longer fits. */
export async function computeValues(
  table: string,
  steps: Steps,
  keys: string[],
  signal: AbortSignal,
): Promise<{values: Map<string, DesignRecordValues>; formulas: DesignCheckedFormula[]}> {
  const given = listAssignments(table, steps);
  const records: DesignRecordValues[] = [];
  let formulas: DesignCheckedFormula[] = [];
  for (let at = 0; given.length > 0 && at < keys.length; at += KEYS_MAX) {
    // oxlint-disable-next-line no-await-in-loop -- the node takes one request of a wallet at a time
    const answer = await request(table, steps, "source", keys.slice(at, at + KEYS_MAX), signal);
    const index = answer.formulas.findIndex(({refusal}) => refusal);
    if (index >= 0) {
      const label = labelColumn(given[index].table, given[index].column);
      const place = `${labelOf(given[index].table)}: ${label}`;
      throw new Error(t.buttons.mustBeEdited(place, describeFault(answer.formulas[index])));
    }
    records.push(...answer.records);
    formulas = answer.formulas;
  }
  return {values: new Map(records.map((one) => [one.key, one])), formulas};
}
