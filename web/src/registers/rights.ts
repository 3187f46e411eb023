// SPDX-License-Identifier: Apache-2.0
// The columns that the user may change, and the steps of a status.  The contract has the last word.
import {
  describeCollection,
  entriesOf,
  hasDividedUpdate,
  itemsOf,
  memberOf,
  textOf,
  textsOf,
} from "../state/descriptions";
import {rights} from "../state/rights";
import {t} from "../texts";
import "../texts/en_allowed";
import {givenLabels} from "../texts/format";
import {labelChoice, scopeOfCollection} from "./scope";

/** Without roles, everyone has it.  Without columns, it covers all. */
export type Right = {
  roles: string[];
  columns?: string[];
  where: unknown[];
  /** As the source has it. */
  condition: string;
  needsReason: boolean;
};
export type StateStep = Right & {
  column: string;
  from: string[];
  to: string;
  label: string;
  /** As the source has it.  It can be empty. */
  declaredLabel: string;
};

const declaredIn = (collection: string, part: string): unknown =>
  memberOf(describeCollection(collection).rights, part);

/** Returns the state of a new record, for each column that has steps. */
export const listFirstStates = (collection: string): Map<string, string> =>
  new Map(
    entriesOf(declaredIn(collection, "states")).map(([column, states]) => [
      column,
      textOf(memberOf(states, "first")),
    ]),
  );

export const hasSteps = (collection: string, column: string): boolean =>
  listFirstStates(collection).has(column);

/** Whether a user who may call `update` may give this column any value, in some record. */
export const mayChange = (collection: string, column: string): boolean =>
  !hasDividedUpdate(collection) ||
  (!hasSteps(collection, column) &&
    !!rights.value.get(collection)?.update?.some(({columns}) => columns.includes(column)));

/** Whether the user can change some column only with a reason. */
export function changesWithReason(collection: string): boolean {
  const own = rights.value.get(collection)?.update ?? [];
  const free = own.flatMap(({columns, reason}) => (reason ? [] : columns));
  return own.some(({columns}) => columns.some((column) => !free.includes(column)));
}

/** Returns the roles that may change a column of a table with several rights to update. */
export const listChangingRoles = (collection: string, column: string): string[] =>
  itemsOf(declaredIn(collection, "update"))
    .filter((right) => textsOf(memberOf(right, "columns") ?? [column]).includes(column))
    .flatMap((right) => textsOf(memberOf(right, "roles")));

export const readRight = (json: unknown): Right => ({
  roles: textsOf(memberOf(json, "roles")),
  columns: memberOf(json, "columns") ? textsOf(memberOf(json, "columns")) : undefined,
  where: itemsOf(memberOf(json, "where")),
  condition: textOf(memberOf(json, "condition")),
  needsReason: memberOf(json, "reason") === true || memberOf(json, "reason") === "required",
});

export function readStep(collection: string, step: unknown): StateStep {
  const [column, to, label] = ["column", "to", "label"].map((part) => textOf(memberOf(step, part)));
  return {
    ...readRight(step),
    column,
    to,
    from: textsOf(memberOf(step, "from")),
    declaredLabel: label,
    label: label
      ? (givenLabels.value.get(`step:${label}`) ?? label)
      : t.allowed.setTo(labelChoice(scopeOfCollection(collection), [column], to)),
  };
}

export const listSteps = (collection: string): StateStep[] =>
  itemsOf(declaredIn(collection, "steps")).map((step) => readStep(collection, step));

export const listOwnSteps = (collection: string): StateStep[] =>
  itemsOf(rights.value.get(collection)?.steps).map((step) => readStep(collection, step));

/** A record that lacks the column is in the first state. */
export const fitsStep = (collection: string, {column, from}: StateStep, record: unknown): boolean =>
  from.includes(textOf(memberOf(record, column) ?? listFirstStates(collection).get(column)));

/** Returns the label of the step that leads from one version to the next, if only one does. */
export function nameStepBetween(
  collection: string,
  older: unknown,
  newer: unknown,
): string | undefined {
  const taken = joinSteps(
    listSteps(collection).filter(
      (step) => fitsStep(collection, step, older) && memberOf(newer, step.column) === step.to,
    ),
  );
  return taken.length === 1 ? taken[0].label : undefined;
}

export const identifyStep = ({column, to, label}: StateStep): string =>
  JSON.stringify([column, to, label]);

/** Steps with the same label and the same result are one button. */
export const joinSteps = (steps: StateStep[]): StateStep[] =>
  [...new Set(steps.map(identifyStep))].map((id) => {
    const alike = steps.filter((step) => identifyStep(step) === id);
    return Object.assign({}, alike[0], {
      from: alike.flatMap(({from}) => from),
      roles: alike.flatMap(({roles}) => roles),
      needsReason: alike.some(({needsReason}) => needsReason),
    });
  });
