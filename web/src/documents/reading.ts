// SPDX-License-Identifier: Apache-2.0
// Reads the cells of many documents at once.  These are the requests of ordinary lists, so the node
// applies the user's rights and logs the reads.  The test two_worlds repeats them in
// src/testing/lives/worlds/questions.cpp.
import type {ListOptions, Row} from "jotchain/types";
import {readMatches} from "../records/matches";
import type {Column} from "../registers/columns";
import {isComputed} from "../registers/served_columns";
import {memberOf, textOf} from "../state/descriptions";
import {divideForFilters} from "../state/filter_batches";
import {readRecords} from "../state/records";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {type Cell, type DocumentLanguage, type Gap, makeGap, readCell, valueIn} from "./cells";
import {takesPicture} from "./fields";
import {readPictures} from "./pictures";

export type Reading = DocumentLanguage & {signal: AbortSignal};
/** `path` must be one of those that were read. */
type FindCell = (key: string, path: Column[]) => Cell;

const LINKED_ROWS_MAX = 20_000;
const ALL_VALUES: ListOptions = {sign_offs: undefined};
const PUBLIC_VALUES: ListOptions = {...ALL_VALUES, private: false, linked: undefined};

/** Reads these records, and those that the paths lead to.  An empty path is a removed column. */
export async function readCells(
  table: string,
  keys: string[],
  paths: Column[][],
  reading: Reading,
): Promise<FindCell> {
  const {signal} = reading;
  const used = new Map(paths.flatMap((path) => path.slice(0, 1)).map((one) => [one.name, one]));
  const needsPrivate = [...used.values()].some((one) => one.isPrivate || one.isDerived);
  const rows = await readRecords(table, keys, {
    ...(needsPrivate ? ALL_VALUES : PUBLIC_VALUES),
    signal,
  });
  const outdated = [...used.keys()].some((name) => isComputed(table, name))
    ? await readRecords(table, keys, {...PUBLIC_VALUES, outdated: true, signal})
    : undefined;
  const referenced = new Map<string, FindCell>();
  const pictures = new Map<string, Map<string, Cell>>();
  for (const [name, column] of used) {
    if (takesPicture(column))
      pictures.set(name, await readPictures([...rows.values()], column, signal));
    const rests = paths
      .filter((path) => path.length > 1 && path[0].name === name)
      .map((path) => path.slice(1));
    if (rests.length === 0) continue;
    const targets = [...rows.values()].flatMap((row) => textOf(valueIn(row, column)) || []);
    referenced.set(name, await readCells(column.target!, targets, rests, reading));
  }
  return (key, [column, ...rest]) => {
    const row = rows.get(key);
    if (!row || !column) return makeGap(row ? "removed" : "deleted");
    if (isComputed(table, column.name) && outdated?.has(key)) return makeGap("outdated");
    const cell = pictures.get(column.name)?.get(key) ?? readCell(reading, row, column);
    if (cell.kind === "gap" || rest.length === 0) return cell;
    return referenced.get(column.name)!(textOf(valueIn(row, column)), rest);
  };
}

/**
 * Returns the keys of the rows that refer to each record.  It asks the public list, because the
 * private one leaves out the rows that the user may not read, and a part would pass for the whole.
 */
export async function readLinkedKeys(
  link: Column,
  keys: string[],
  signal: AbortSignal,
): Promise<Map<string, string[]> | Gap> {
  const linked = new Map(keys.map((key) => [key, [] as string[]]));
  const refuse = (): string => t.documents.tooManyRows(formatNumber(LINKED_ROWS_MAX));
  let count = 0;
  for (const part of divideForFilters(keys)) {
    const where = {[link.name]: {in: part}};
    const options = {...PUBLIC_VALUES, where, sort: "key", with_undecided: true, signal};
    const rows: Row<unknown>[] = await readMatches(
      link.scope.name,
      options,
      LINKED_ROWS_MAX - count,
      refuse,
    );
    for (const row of rows) {
      // Such a row could belong to any record.
      if (memberOf(row.missing, link.name) === "not_converted") return makeGap("not_converted");
      const key = textOf(valueIn(row, link));
      if (!part.includes(key)) continue;
      linked.get(key)!.push(row.key);
      count++;
    }
  }
  return linked;
}
