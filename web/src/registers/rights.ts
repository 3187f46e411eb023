// SPDX-License-Identifier: Apache-2.0
// The columns that the user may change, and the steps of a status.  The contract has the last word.
import type {RegisterRight, RegisterStep, WritingRight} from "jotchain/api";
import {describeCollection, hasDividedUpdate, memberOf, textOf} from "../state/descriptions";
import {rights} from "../state/rights";
import {t} from "../texts";
import "../texts/en/allowed";
import {labelChoice, scopeOfCollection} from "./scope";

/** Returns the state of a new record, for each column that has steps. */
export const listFirstStates = (collection: string): Map<string, string> =>
  new Map(describeCollection(collection).rights?.states.map(({column, first}) => [column, first]));

export const hasSteps = (collection: string, column: string): boolean =>
  listFirstStates(collection).has(column);

/** Whether a user who may call `update` may give this column any value, in some record. */
export const mayChange = (collection: string, column: string): boolean =>
  !hasDividedUpdate(collection) ||
  (!hasSteps(collection, column) &&
    !!rights.value.get(collection)?.update?.some(({columns}) => columns?.includes(column)));

/** Whether the user can change some column only with a reason. */
export function changesWithReason(collection: string): boolean {
  const own = rights.value.get(collection)?.update ?? [];
  const free = own.flatMap(({columns = [], reason}) => (reason ? [] : columns));
  return own.some(({columns = []}) => columns.some((column) => !free.includes(column)));
}

/** Returns the roles that may change a column of a table with several rights to update. */
export const listChangingRoles = (collection: string, column: string): string[] =>
  (describeCollection(collection).rights?.update ?? [])
    .filter(({columns}) => columns?.includes(column) ?? true)
    .flatMap(({roles}) => roles);

/** Completes a right of one person, as /v1/rights has it. */
export const toRight = (right: WritingRight & {without_history?: boolean}): RegisterRight => ({
  roles: right.roles ?? [],
  columns: right.columns,
  where: right.where ?? [],
  condition: right.condition ?? "",
  needs_reason: !!right.reason,
  needs_own_key: !!right.own_key,
  without_history: right.without_history,
});

function labelStep(
  collection: string,
  {column, to, name}: Pick<RegisterStep, "column" | "to" | "name">,
): string {
  if (!name) return t.allowed.setTo(labelChoice(scopeOfCollection(collection), [column], to));
  const steps = describeCollection(collection).rights?.steps;
  return steps?.find((one) => one.name === name)?.label.trim() || name;
}

/** Completes a step of one person, as /v1/rights has it. */
export function toStep(collection: string, step: WritingRight): RegisterStep {
  const {column = "", from = [], to = "", label: name = ""} = step;
  return {
    ...toRight(step),
    column,
    from,
    to,
    name,
    label: labelStep(collection, {column, to, name}),
  };
}

/** Each step has a label, also if its contract gives it none. */
export const listSteps = (collection: string): RegisterStep[] =>
  (describeCollection(collection).rights?.steps ?? []).map((step) =>
    Object.assign({}, step, {label: labelStep(collection, step)}),
  );

export const listOwnSteps = (collection: string): RegisterStep[] =>
  (rights.value.get(collection)?.steps ?? []).map((step) => toStep(collection, step));

/** A record that lacks the column is in the first state. */
export const fitsStep = (
  collection: string,
  {column, from}: RegisterStep,
  record: unknown,
): boolean =>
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

export const identifyStep = ({column, to, label}: RegisterStep): string =>
  JSON.stringify([column, to, label]);

/** Steps with the same label and the same result are one button. */
export const joinSteps = (steps: RegisterStep[]): RegisterStep[] =>
  [...new Set(steps.map(identifyStep))].map((id) => {
    const alike = steps.filter((step) => identifyStep(step) === id);
    return Object.assign({}, alike[0], {
      from: alike.flatMap(({from}) => from),
      roles: alike.flatMap(({roles}) => roles),
      needs_reason: alike.some(({needs_reason}) => needs_reason),
    });
  });
