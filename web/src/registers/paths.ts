// SPDX-License-Identifier: Apache-2.0
// A condition can follow references, as in `licence.holder.district`.
import type {RegisterCondition} from "jotchain/api";
import {describeCollection, isDeclared, savedViews} from "../state/descriptions";
import {listReadRules} from "../state/rights";
import {type Column, findOrMakeColumn, listColumns} from "./columns";
import {scopeOfCollection} from "./scope";
import {isComputed} from "./served_columns";

const REFERENCES_MAX = 2;

/** Returns the column of each step, which has its collection in `scope`. */
export function listPathSteps(collection: string, path: string): Column[] {
  let table = collection;
  return path.split(".", REFERENCES_MAX + 1).map((name) => {
    const column = findOrMakeColumn(listColumns(table), scopeOfCollection(table), [name]);
    table = column.target ?? "";
    return column;
  });
}

const joinSteps = <M extends Column>(references: Column[], last: M): M => ({
  ...last,
  name: [...references, last].map(({name}) => name).join("."),
  label: [...references, last].map(({label}) => label).join(" → "),
});

/** Returns the last column of a path, with the name and the label of the whole. */
export function findPathEnd(collection: string, path: string): Column {
  const steps = listPathSteps(collection, path);
  return joinSteps(steps.slice(0, -1), steps.at(-1)!);
}

/** Returns the columns that `list` gives for the collection, and then those behind its references. */
export function listWithPaths<M extends Column>(
  collection: string,
  list: (table: string) => M[],
  references: Column[] = [],
): M[] {
  const {contract} = describeCollection(collection);
  const own = list(collection);
  const followed = own.filter(
    ({name, isList, target = ""}) =>
      references.length < REFERENCES_MAX &&
      !isList &&
      !isComputed(collection, name) &&
      isDeclared(target) &&
      describeCollection(target).contract === contract,
  );
  return [
    ...own.map((one) => joinSteps(references, one)),
    ...followed.flatMap((one) => listWithPaths(one.target!, list, [...references, one])),
  ];
}

export function listReadTables(collection: string, condition: RegisterCondition): string[] {
  const {collection: searched, where = [], member = ""} = condition;
  if (searched) return [searched, ...where.flatMap((one) => listReadTables(searched, one))];
  return listPathSteps(collection, member)
    .slice(1)
    .map(({scope}) => scope.name);
}

/** Returns the tables whose changes can move a record into or out of a view or the user's rights. */
export const listTestedTables = (collection: string): string[] =>
  [...listReadRules(collection), ...savedViews.value.filter((one) => one.table === collection)]
    .flatMap(({where}) => where)
    .flatMap((one) => listReadTables(collection, one));
