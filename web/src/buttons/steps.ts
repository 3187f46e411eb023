// SPDX-License-Identifier: Apache-2.0
// The stored form of a button, which docs/BEHAVIOUR.md defines.  A program can store any text, so
// the parser refuses everything that it does not know.
import {isObject} from "jotchain/encoding";

export type Assignment = {column: string; formula: string};
/** `reference` is the column of `table` that refers to the record of the button. */
export type Addition = {table: string; reference: string; set: Assignment[]};
/** `wording` is the id of one, or is empty. */
export type Steps = {set: Assignment[]; add: Addition[]; certificate: boolean; wording: string};
export type Fault = "unreadable" | "tooLong" | "noChange";

export const FORMULAS_MAX = 64;
export const ADDITIONS_MAX = 8;
/** This counts the bytes in the JSON of the record. */
const BYTES_MAX = 10_000;

export const NO_STEPS: Steps = {set: [], add: [], certificate: false, wording: ""};

const isName = (value: unknown): boolean => typeof value === "string" && /^\w{1,64}$/.test(value);
const isText = (value: unknown): boolean => typeof value === "string";

/** Whether the object has exactly these members, and each one passes its test. */
const hasShape = (value: unknown, tests: Record<string, (member: unknown) => boolean>): boolean =>
  isObject(value) &&
  Object.keys(value).length === Object.keys(tests).length &&
  Object.entries(tests).every(([name, test]) => test(value[name]));

const areAssignments = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every((one) => hasShape(one, {column: isName, formula: isText})) &&
  new Set(value.map(({column}) => column)).size === value.length;

const isAddition = (value: unknown): boolean =>
  hasShape(value, {table: isName, reference: isName, set: areAssignments});

const areSteps = (value: unknown): value is Steps =>
  hasShape(value, {
    set: areAssignments,
    add: (add) => Array.isArray(add) && add.every(isAddition),
    certificate: (certificate) => typeof certificate === "boolean",
    wording: isText,
  });

/** Returns each formula with the table that it fills, in the order of the steps. */
export const listAssignments = (table: string, steps: Steps): (Assignment & {table: string})[] =>
  [{table, set: steps.set}, ...steps.add].flatMap((part) =>
    part.set.map(({column, formula}) => ({table: part.table, column, formula})),
  );

/** Replaces the formulas, which are in the order of `listAssignments`. */
export function withFormulas(steps: Steps, formulas: string[]): Steps {
  const rest = [...formulas];
  const replace = (set: Assignment[]): Assignment[] =>
    set.map(({column}) => ({column, formula: rest.shift()!}));
  return {
    ...steps,
    set: replace(steps.set),
    add: steps.add.map(({table, reference, set}) => ({table, reference, set: replace(set)})),
  };
}

export function parseSteps(stored: string): Steps | Fault {
  if (new TextEncoder().encode(JSON.stringify(stored)).length > BYTES_MAX) return "tooLong";
  let steps: unknown;
  try {
    steps = JSON.parse(stored);
  } catch {
    return "unreadable";
  }
  if (!areSteps(steps)) return "unreadable";
  if (steps.add.length > ADDITIONS_MAX || listAssignments("", steps).length > FORMULAS_MAX)
    return "tooLong";
  return steps.set.length + steps.add.length > 0 ? steps : "noChange";
}
