// SPDX-License-Identifier: Apache-2.0
// What the user can do with a column in its heading.  The dialogs load only when one is opened.
import {isSignOff} from "../registers/members";
import {hasSteps} from "../registers/rights";
import {contracts, describeCollection} from "../state/descriptions";
import {hasRole} from "../state/network";
import type {t} from "../texts";
import {hasProtocol3, hasRule, listColumns, listNextTypes} from "./columns";

export type ColumnTask = keyof typeof t.column.tasks;

export function mayChangeColumns(collection: string): boolean {
  const {singular, contract} = describeCollection(collection);
  const isCurrent = contracts.value.some(({name, retired}) => name === contract && !retired);
  return !!singular && isCurrent && hasRole("admin");
}

export function listColumnTasks(collection: string, name: string): ColumnTask[] {
  const description = describeCollection(collection);
  const {computed, key, replaced} = description;
  const column = listColumns(collection).find((one) => one.name === name);
  if (!column || !mayChangeColumns(collection) || column.isOwner || isSignOff(column)) return [];
  if (replaced.has(name)) return ["type"];
  const hasFormula = !!column.isDerived || computed.has(name);
  const isKey = key.includes(name);
  const isConverting = [...replaced.values()].includes(name);
  const isPreset =
    description.createDefaults.has(name) ||
    description.today.includes(name) ||
    hasRule(description, "initial", name);
  const offered: Record<ColumnTask, boolean> = {
    rename: true,
    required: !isKey && !hasFormula && !isPreset && !isConverting && !hasSteps(collection, name),
    choices: column.kind === "choice" && !hasFormula,
    formula: hasFormula,
    length: ["string", "text"].includes(column.kind) && !hasFormula && !isKey,
    type: hasProtocol3() && listNextTypes(description, column).length > 0,
    remove: !isKey && !isConverting,
  };
  return (Object.keys(offered) as ColumnTask[]).filter((task) => offered[task]);
}

export const openColumnTask = async (
  collection: string,
  name: string,
  task: ColumnTask,
): Promise<void> => (await import("./column_sheets")).showColumnSheet(collection, name, task);

export const openNewColumn = async (collection: string): Promise<void> =>
  (await import("./column_sheets")).showNewColumnSheet(collection);
