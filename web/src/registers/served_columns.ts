// SPDX-License-Identifier: Apache-2.0
// The columns of a table, and the names under which records have them.  A change of type gives a
// column a new member, such as `room_2` for `room`.  People know only the column.
import type {
  RegisterChoice,
  RegisterColumn,
  RegisterLineage,
  RegisterTable,
  RegisterType,
} from "jotchain/api";
import {isObject} from "jotchain/encoding";
import {describeCollection, memberOf} from "../state/descriptions";

/** Finds a column, or a part of one such as `readings.nominal`. */
export function findColumnIn(
  table: RegisterTable | undefined,
  path: string,
): RegisterColumn | undefined {
  const search = (columns: RegisterColumn[] = []): RegisterColumn | undefined =>
    columns.find((one) => one.path === path) ??
    (columns.length > 0
      ? search(columns.find((one) => path.startsWith(`${one.path}.`))?.parts)
      : undefined);
  return search(table?.columns);
}

export const findColumn = (collection: string, path: string): RegisterColumn | undefined =>
  findColumnIn(describeCollection(collection), path);

/** Returns the types of the columns that records store, by their names. */
export function listStoredTypes(collection: string): Map<string, RegisterType> {
  const {columns, single_value} = describeCollection(collection);
  const stored = single_value ? [] : columns.filter(({origin}) => origin !== "derived");
  return new Map(stored.map(({name, type}) => [name, type!]));
}

export const findChoice = (
  column: {choices: RegisterChoice[]} | undefined,
  value: unknown,
): RegisterChoice | undefined => column?.choices.find((one) => one.value === value);

/** Whether the contract computes the column, and stores the result. */
export const isComputed = (collection: string, column: string): boolean =>
  findColumn(collection, column)?.origin === "computed";

/** Whether the contract gives a new record this column: a running key, or a number of the office. */
export const isGivenNumber = (collection: string, column: string): boolean =>
  findColumn(collection, column)?.origin === "numbered";

/** Returns the formula of each computed column. */
export const listFormulas = (collection: string): [string, string][] =>
  describeCollection(collection)
    .columns.filter(({origin}) => origin === "computed")
    .map(({name, formula}) => [name, formula]);

/** Whether the column can no longer be changed, because its values move to a successor. */
export const isReplaced = (collection: string, column: string): boolean =>
  !!findColumn(collection, column)?.successor;

export const listReplaced = (collection: string): RegisterColumn[] =>
  describeCollection(collection).columns.filter(({successor}) => successor);

/** Whether forms no longer offer this choice. */
export const isRetiredChoice = (collection: string, column: string, value: unknown): boolean =>
  !!findChoice(findColumn(collection, column), String(value))?.retired;

/** Returns what a stored record shows for the columns that it lacks. */
export const listStoredDefaults = (collection: string): [string, unknown][] =>
  describeCollection(collection)
    .columns.filter((one) => one.stored_default !== undefined)
    .map((one) => [one.name, one.stored_default]);

export const findLineage = (collection: string, column: string): RegisterLineage | undefined =>
  describeCollection(collection).lineages.find((one) => one.column === column);

/** Returns the names that the column had before it got its present type, the newest first. */
export const listPredecessors = (collection: string, column: string): string[] =>
  findLineage(collection, column)?.predecessors ?? [];

/** Returns the names that any column of the table had before it was renamed. */
export const listFormerNames = (collection: string): string[] =>
  describeCollection(collection).lineages.flatMap((one) => one.former_names);

/** Follows a renaming, but no change of type. */
export const findPresentName = (collection: string, name: string): string =>
  describeCollection(collection).lineages.find((one) => one.former_names.includes(name))?.column ??
  name;

/** Returns the newest member of the column that was stored under this name. */
export const columnOf = (collection: string, stored: string): string =>
  describeCollection(collection).lineages.find((one) => one.predecessors.includes(stored))
    ?.column ?? findPresentName(collection, stored);

/** Returns the name under which a record has the value of a column. */
export const findStoredName = (
  collection: string,
  column: string,
  stored: unknown,
): string | undefined =>
  (findLineage(collection, column)?.stored_names ?? [column]).find(
    (name) => memberOf(stored, name) !== undefined,
  );

/** Gives a stored record one member for each column.  Its value can have an earlier type. */
export function joinColumns(collection: string, stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  return Object.fromEntries(
    Object.keys(stored).map((name) => {
      const column = columnOf(collection, name);
      return [column, stored[findStoredName(collection, column, stored) ?? name]];
    }),
  );
}

/** Returns the columns whose value has moved to another member between two versions. */
export const listConverted = (collection: string, older: unknown, newer: unknown): string[] =>
  describeCollection(collection)
    .lineages.filter(({column, predecessors: earlier}) => {
      const [from, to] = [older, newer].map((one) => findStoredName(collection, column, one));
      if (!from || !to || from === to || !earlier.includes(from)) return false;
      // Among the earlier names, only a number tells a change of type from a renaming.
      return !earlier.includes(to) || /_\d+$/.test(to);
    })
    .map(({column}) => column)
    .filter((column) => !describeCollection(collection).removed.includes(column));

/** Whether no stored record lacks the column. */
export const isAlwaysStored = (collection: string, column: string): boolean =>
  findColumn(collection, column)?.presence === "always_stored";

/** A check demands a column that has become required, or has changed its type. */
export const isRequiredByCheck = (collection: string, column: string): boolean =>
  findColumn(collection, column)?.presence === "required";

export const isRequiredColumn = (collection: string, column: string): boolean =>
  isAlwaysStored(collection, column) || isRequiredByCheck(collection, column);

/** After a change of type, a record that lacks a required value can go on without it. */
export const mayStayEmpty = (collection: string, column: string): boolean =>
  listPredecessors(collection, column).length > 0;

/** Takes the number from a name that a change of type has made. */
export function withoutNumber(collection: string, name: string): string {
  const stem = name.replace(/(_\d+)+$/, "");
  return columnOf(collection, stem) === columnOf(collection, name) ? stem : name;
}
