// SPDX-License-Identifier: Apache-2.0
// Finds records by the titles of those that they refer to, and says whose records they are.
import type {ListOptions, Row} from "jotchain/types";
import {isDeclared, memberOf, textOf} from "../state/descriptions";
import {VALUES_ONLY, listRecords, readRecords} from "../state/records";
import {type Column, listColumns} from "./columns";
import {findTitles, ignoreUnknown, listTitleColumns} from "./titles";

/** The search of the node follows as many. */
const REFERENCES_MAX = 2;

/** The first `own` rows match by their own values, and the others only through a reference. */
export type Matches = {rows: Row<unknown>[]; own: number; total: number; undecided: number};

const hasReference = (columns: Column[]): boolean =>
  columns.some((one) => one.target || hasReference(one.parts));

/** Finds what the search of the table finds.  With `titles: false`, it follows no references. */
export async function searchRecords(
  collection: string,
  {titles = true, ...options}: ListOptions & {limit: number},
): Promise<Matches> {
  const follows =
    titles && options.q && isDeclared(collection) && hasReference(listColumns(collection));
  const direct = await listRecords(collection, {...options, sort: "key"});
  const own = direct.records.length;
  // The node logs each row that it sends, so a full list asks only for the total.
  const limit = own < options.limit ? options.limit : 0;
  const linked = follows
    ? await listRecords(collection, {...options, sort: "key", titles, limit}).catch(ignoreUnknown)
    : undefined;
  const rows = new Map(
    [...direct.records, ...(linked?.records ?? [])].map((row) => [row.key, row]),
  );
  return {
    rows: [...rows.values()].slice(0, options.limit),
    own,
    total: (linked ?? direct).total ?? 0,
    undecided: (linked ?? direct).undecided ?? 0,
  };
}

/** Returns for each key the title of its record, and those that the record leads to. */
async function readChains(
  collection: string,
  keys: string[],
  signal: AbortSignal,
  depth: number,
): Promise<string[][]> {
  const isPublic = !listTitleColumns(collection).some(({isPrivate}) => isPrivate);
  const options = {...VALUES_ONLY, signal, ...(isPublic && {private: false, linked: undefined})};
  const read = await readRecords(collection, keys.filter(Boolean), options).catch(ignoreUnknown);
  const rows = [...(read?.values() ?? [])];
  const [titles, further] = await Promise.all([
    findTitles(collection, rows, signal),
    listLinkedTitles(collection, rows, signal, depth),
  ]);
  const chains = new Map(rows.map(({key}, at) => [key, [titles[at], ...further[at]]]));
  return keys.map((key) => chains.get(key) ?? []);
}

async function listLinkedTitles(
  collection: string,
  rows: Row<unknown>[],
  signal: AbortSignal,
  depth = 0,
): Promise<string[][]> {
  const columns = depth < REFERENCES_MAX && isDeclared(collection) ? listColumns(collection) : [];
  const columnNames = await Promise.all(
    columns.flatMap(({name, target}) => {
      const keys = rows.map(({value}) => textOf(memberOf(value, name)));
      return target ? [readChains(target, keys, signal, depth + 1)] : [];
    }),
  );
  return rows.map((_, at) => columnNames.flatMap((chains) => chains[at]));
}

/** Says for each row what it refers to, such as its holder, unless its title has that already. */
export async function describeLinks(
  collection: string,
  rows: Row<unknown>[],
  titles: string[],
  signal: AbortSignal,
): Promise<string[]> {
  return (await listLinkedTitles(collection, rows, signal)).map((linked, at) => {
    const shown = [titles[at]];
    for (const title of linked)
      if (!` ${shown.join(" ")} `.includes(` ${title} `)) shown.push(title);
    return shown.slice(1).join(" · ");
  });
}
