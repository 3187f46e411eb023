// SPDX-License-Identifier: Apache-2.0
// What the user can do with a column in its heading.  The dialogs load only when one is opened.
import {isSignOff} from "../registers/columns";
import {hasSteps} from "../registers/rights";
import {findColumn} from "../registers/served_columns";
import {contracts, describeCollection} from "../state/descriptions";
import {hasRole} from "../state/network";
import type {t} from "../texts";
import {findChanges, listDeclaredColumns, listOfferedTypes} from "./columns";

export type ColumnTask = keyof typeof t.column.tasks;

export function mayChangeColumns(collection: string): boolean {
  const {singular, contract} = describeCollection(collection);
  const isCurrent = contracts.value.some(({name, retired}) => name === contract && !retired);
  return !!singular && isCurrent && hasRole("admin");
}

export function listColumnTasks(collection: string, name: string): ColumnTask[] {
  const stored = findColumn(collection, name);
  const column = listDeclaredColumns(collection).find((one) => one.name === name);
  if (!column || !stored || !mayChangeColumns(collection) || column.isOwner || isSignOff(column))
    return [];
  if (stored.successor) return ["type"];
  const hasFormula = !!column.isDerived || stored.origin === "computed";
  const isKey = stored.key;
  const isNumber = stored.origin === "numbered";
  const isConverting = !!stored.replaces;
  const isPreset =
    stored.default !== undefined || stored.clock_default === "today" || stored.origin === "initial";
  const offered: Record<ColumnTask, boolean> = {
    rename: true,
    required:
      !isKey &&
      !isNumber &&
      !hasFormula &&
      !isPreset &&
      !isConverting &&
      !hasSteps(collection, name),
    choices: column.kind === "choice" && !hasFormula,
    formula: hasFormula,
    length: findChanges(column).length,
    type: listOfferedTypes(column).length > 0,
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
