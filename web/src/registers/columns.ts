// SPDX-License-Identifier: Apache-2.0
// A change of type gives a column a new member, such as `room_2` for `room`.  People know only the
// column.  This file follows src/language/registers/table.hpp.
import {isObject} from "jotchain/encoding";
import {describeCollection, entriesOf, memberOf, textsOf} from "../state/descriptions";

/** Returns the earlier members of each column that has any, the newest first. */
export function listPredecessors(collection: string): Map<string, string[]> {
  const {entry, replaced, was} = describeCollection(collection);
  const columns = new Map(
    [...replaced].map(([old, next]) => [next, [old].concat(was.get(old) ?? [])]),
  );
  for (const [member, names] of entriesOf(memberOf(entry, "predecessors")))
    columns.set(member, [...(columns.get(member) ?? []), ...textsOf(names)]);
  for (const name of [...columns.values()].flat()) columns.delete(name);
  return columns;
}

/** Returns the newest member of the column that was stored under this name. */
export function columnOf(collection: string, stored: string): string {
  const columns = [...listPredecessors(collection), ...describeCollection(collection).was];
  return columns.find(([, names]) => names.includes(stored))?.[0] ?? stored;
}

/** Returns the name under which a record has the value of a column. */
export const findStoredName = (
  collection: string,
  column: string,
  stored: unknown,
): string | undefined =>
  [
    ...(describeCollection(collection).was.get(column) ?? []),
    column,
    ...(listPredecessors(collection).get(column) ?? []),
  ].find((name) => memberOf(stored, name) !== undefined);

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

/** Returns the columns whose value has moved to their present member between two versions. */
export const listConverted = (collection: string, older: unknown, newer: unknown): string[] =>
  [...listPredecessors(collection)]
    .filter(([column, earlier]) => {
      const [from, to] = [older, newer].map((one) => findStoredName(collection, column, one));
      return from && to && earlier.includes(from) && !earlier.includes(to);
    })
    .map(([column]) => column)
    .filter((column) => !describeCollection(collection).removed.includes(column));

/**
 * A check demands a column that has become required, or has changed its type.  Until a conversion
 * ends, it accepts a record that has only the old member.
 */
export function isRequiredByCheck(collection: string, column: string): boolean {
  const required = `exists(${column})`;
  const checks = textsOf(memberOf(describeCollection(collection).entry, "checks"));
  const old = [...describeCollection(collection).replaced].find(([, next]) => next === column)?.[0];
  const open = [`${required} || exists(${old})`, `${required} || revision > 1`];
  return checks.some((check) => check === required || (!!old && open.includes(check)));
}

export const isRequiredColumn = (collection: string, column: string): boolean =>
  describeCollection(collection).required.includes(column) || isRequiredByCheck(collection, column);

/** After a change of type, a record that lacks a required value can go on without it. */
export const mayStayEmpty = (collection: string, column: string): boolean =>
  listPredecessors(collection).has(column);

/** Takes the number from a name that a change of type has made. */
export function withoutNumber(collection: string, name: string): string {
  const stem = name.replace(/(_\d+)+$/, "");
  return columnOf(collection, stem) === columnOf(collection, name) ? stem : name;
}
