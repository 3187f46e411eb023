// SPDX-License-Identifier: Apache-2.0
// The derived columns of a table.  Only the node computes them.  `listColumns` leaves them out, so
// forms, imports and histories never see one.
import type {RegisterColumn} from "jotchain/api";
import {describeCollection} from "../state/descriptions";
import {type Topic, notify} from "../state/events";
import {mayRead} from "../state/network";
import {listReadRules} from "../state/rights";
import {writeToday} from "../texts/format";
import {type Column, listColumns, readColumn} from "./columns";
import {labelExpression} from "./contract_words";
import {listTestedTables} from "./paths";
import {scopeOfCollection} from "./scope";
import {findColumn} from "./served_columns";

export const NEW_DAY: Topic = ":day";
const DAY_CHECK_MS = 60_000;
/** A text, the rest of an aggregate, a function with its bracket, or the path of a column. */
const FORMULA_WORD = /"(?:\\.|[^"\\])*"|\bby [^)]*|[\w.]+\(?/g;

// One long timer would stand still while the computer sleeps.
let today = writeToday();
setInterval(() => {
  if (today !== writeToday()) notify([NEW_DAY]);
  today = writeToday();
}, DAY_CHECK_MS);

const listDerived = (collection: string): RegisterColumn[] =>
  describeCollection(collection).columns.filter(({origin}) => origin === "derived");

/** Puts the derived columns at their places among the stored ones. */
export function withDerived(collection: string, columns: Column[]): Column[] {
  const all = [...columns];
  const {columns: served} = describeCollection(collection);
  for (const [at, column] of served.entries()) {
    if (column.origin !== "derived" || all.some(({name}) => name === column.name)) continue;
    all.splice(all.findIndex(({name}) => name === served[at - 1]?.name) + 1, 0, {
      ...readColumn(scopeOfCollection(collection), [column.name], column.type),
      isPrivate: column.private,
      isDerived: true,
    });
  }
  return all;
}

export const listDerivedLabels = (collection: string): string[] =>
  withDerived(collection, []).map(({label}) => label);

/** Returns the formula of a computed or a derived column with labels, or else "". */
export const showFormula = (collection: string, name: string): string =>
  labelExpression(collection, findColumn(collection, name)?.formula ?? "");

/** `path` is `MEMBER`, `REFERENCE.MEMBER` or `COLLECTION.MEMBER`. */
function findInput(collection: string, [first, ...rest]: string[]): Column | undefined {
  const column = listColumns(collection).find(({name}) => name === first);
  return rest.length > 0 ? findInput(column?.target ?? first, rest) : column;
}

/** Returns the stored columns that a formula names, also through derived columns of its table. */
export function listInputs({name, scope}: Column): Column[] {
  const words = new Set([name]);
  // The loop also visits the words that it adds.
  for (const used of words) {
    const formula = listDerived(scope.name).find((one) => one.name === used)?.formula ?? "";
    for (const [word] of formula.matchAll(FORMULA_WORD)) words.add(word);
  }
  return [...words].flatMap((word) => findInput(scope.name, word.split(".", 2)) ?? []);
}

/** Returns the derived column that is just the sum of a column of the records with this reference. */
export function findSumOf(column: Column, reference: Column): string | undefined {
  const sum = `sum(${column.scope.name}.${column.name} by ${reference.name})`;
  return listDerived(reference.target ?? "").find(({formula}) => formula === sum)?.name;
}

export const readsOtherRecords = (collection: string, column: string): boolean =>
  !!findColumn(collection, column)?.linked_tables.length;

/** Returns the events after which a result, or a condition on other records, can differ. */
export function listDerivedTopics(collection: string): Topic[] {
  const derived = listDerived(collection);
  const read = derived.flatMap((one) => one.linked_tables);
  const tested = [collection, ...read].flatMap(listTestedTables);
  return [...(derived.length > 0 ? [NEW_DAY] : []), ...read, ...tested];
}

export const isStoredPrivately = ({isPrivate, isDerived}: Column): boolean =>
  isPrivate && !isDerived;

/** Whether the user can sort and filter by it.  The node marks each result that it withholds. */
export const isReadable = (column: Column): boolean =>
  !isStoredPrivately(column) ||
  mayRead(column.scope.name) ||
  listReadRules(column.scope.name).some(({columns}) => columns.includes(column.path[0]));
