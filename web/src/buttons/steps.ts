// SPDX-License-Identifier: Apache-2.0
// The stored form of a button, which docs/BEHAVIOUR.md defines.  A program can store any text, so
// the parser refuses everything that it does not know.
import {isObject} from "jotchain/encoding";
import type {Condition} from "../state/list_views";

export type Assignment = {column: string; formula: string};
/** `reference` is the column of `table` that refers to the record of the button. */
export type Addition = {table: string; reference: string; set: Assignment[]};
export const PERIODS = ["year", "month", "day"] as const;
export type Period = (typeof PERIODS)[number];
export type Steps = {
  set: Assignment[];
  add: Addition[];
  certificate: boolean;
  /** The id of one, or an empty text. */
  wording: string;
  // A stored button has these only if it needs them.
  /** How often it may add linked records to one record.  The default is a year. */
  every?: Period;
  when?: Condition;
  only_added?: true;
};
export type Fault = "unreadable" | "tooLong" | "noChange";

export const FORMULAS_MAX = 64;
export const ADDITIONS_MAX = 8;
/** This counts the bytes in the JSON of the record. */
const BYTES_MAX = 10_000;

export const NO_STEPS: Steps = {set: [], add: [], certificate: false, wording: ""};

const isName = (value: unknown): boolean => typeof value === "string" && /^\w{1,64}$/.test(value);
const isText = (value: unknown): boolean => typeof value === "string";

const isSimple = (value: unknown): boolean =>
  ["string", "number", "boolean"].includes(typeof value);

type Test = (value: unknown) => boolean;

const optional =
  (test: Test): Test =>
  (value) =>
    value === undefined || test(value);

/** Whether the object has no other members, and each one passes its test. */
const hasShape = (value: unknown, tests: Record<string, Test>): boolean =>
  isObject(value) &&
  Object.keys(value).every((name) => Object.hasOwn(tests, name)) &&
  Object.entries(tests).every(([name, test]) => test(value[name]));

const isFilter = (value: unknown): boolean =>
  hasShape(value, {
    member: isText,
    from: optional(isSimple),
    to: optional(isSimple),
    oneOf: optional((list) => Array.isArray(list) && list.length > 0 && list.every(isSimple)),
    refers: optional(isText),
    isEmpty: optional((isEmpty) => typeof isEmpty === "boolean"),
  }) && Object.keys(value as object).length > 1;

/** A list takes one filter for each column. */
const areFilters = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every(isFilter) &&
  new Set(value.map(({member}) => member)).size === value.length;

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
    when: optional((when) => hasShape(when, {view: isText, filters: areFilters})),
    every: optional((every) => PERIODS.includes(every as Period)),
    only_added: optional((only) => only === true),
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
