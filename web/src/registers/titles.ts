// SPDX-License-Identifier: Apache-2.0
// The titles by which people know records, and simple values in words.
import {hasStatus} from "jotchain/errors";
import {fileDetails, isFile} from "jotchain/file_values";
import type {ListOptions, Row} from "jotchain/types";
import {describeCollection, isNumbered, itemsOf, memberOf} from "../state/descriptions";
import {nameOrganisation} from "../state/network";
import {readRecords} from "../state/records";
import {t} from "../texts";
import {titleOf} from "./arguments";
import {type Column, isRevision, listColumns, listReferences} from "./columns";
import {labelChoice} from "./scope";

/** By `COLLECTION/KEY`. */
export type Titles = Map<string, string>;

/** The titles in `kept` are not read again, and it gets the new ones. */
type TitleOptions = ListOptions & {kept?: Titles};

const PLACEHOLDER = /\{(\w+)\}/g;
/** A title can contain the title of another record, and records can refer to each other. */
const DEPTH_MAX = 2;

/** Is empty for a value that is not simple, such as a private one that the user cannot read. */
export function showValue(column: Column, value: unknown, titles?: Titles): string {
  if (typeof value === "boolean") return value ? t.common.yes : t.common.no;
  if (typeof value === "number") return String(value);
  if (isFile(value)) return fileDetails(value)?.name ?? "";
  if (typeof value !== "string") return "";
  if (column.target) return titles?.get(`${column.target}/${value}`) ?? value;
  if (column.isOwner) return nameOrganisation(value);
  if (column.choices || (column.isDerived && !column.type.show))
    return labelChoice(column.scope, column.path, value);
  return column.type.show?.(value) ?? value;
}

/** A key of several parts is stored as a list in JSON, unless that is too long. */
export function showKey(collection: string, key: string): string {
  try {
    return describeCollection(collection).key.length > 1
      ? itemsOf(JSON.parse(key)).join(" · ") || key
      : key;
  } catch {
    return key;
  }
}

/** Is empty if the title already has all parts of the key. */
export function showKeyBeside(collection: string, key: string, title: string): string {
  const shown = showKey(collection, key);
  return shown.split(" · ").every((part) => ` ${title} `.includes(` ${part} `)) ? "" : shown;
}

const patternOfKey = (collection: string): string =>
  describeCollection(collection)
    .key.map((name) => `{${name}}`)
    .join(" · ");

/** If the user can read no column of the title, the key stands for it. */
export function makeTitle(
  collection: string,
  key: string,
  value: unknown,
  titles?: Titles,
): string {
  const {singular, title} = describeCollection(collection);
  if (!singular) return titleOf(value) || key;
  const columns = listColumns(collection);
  const show = (name: string): string => {
    const shown = columns.find((one) => one.name === name);
    return shown ? showValue(shown, memberOf(value, name), titles) : "";
  };
  const pattern = [title, patternOfKey(collection)].find((one) =>
    [...one.matchAll(PLACEHOLDER)].some(([, name]) => show(name)),
  );
  return (
    pattern?.replace(PLACEHOLDER, (_, name: string) => show(name)).trim() ??
    showKey(collection, key)
  );
}

/** Returns the title of a row for a place that already shows one of its columns. */
export function makeTitleWithout(
  collection: string,
  {key, value, titles}: Row<unknown> & {titles?: Titles},
  name: string,
): string {
  const rest = {...(value as object), [name]: undefined};
  return makeTitle(collection, key, rest, titles).replace(/^[\s,·]+|[\s,·]+$/g, "");
}

export function listTitleColumns(collection: string): Column[] {
  const pattern = describeCollection(collection).title + patternOfKey(collection);
  return listColumns(collection).filter(({name}) => pattern.includes(`{${name}}`));
}

/** A description can name any collection. */
export function ignoreUnknown(error: unknown): undefined {
  if (!hasStatus(error, 400, 404)) throw error;
}

/** Its running number exists only to keep the name private, so it means nothing to a reader. */
function isTableOfNames(collection: string): boolean {
  const {key, title} = describeCollection(collection);
  const others = listColumns(collection).filter(
    (one) => !key.includes(one.name) && !isRevision(one),
  );
  return (
    isNumbered(collection) &&
    others.length === 1 &&
    others[0].isPrivate &&
    title === `{${key[0]}} {${others[0].name}}`
  );
}

async function titleRows(
  collection: string,
  rows: Row<unknown>[],
  options: TitleOptions,
  depth: number,
): Promise<string[]> {
  const used = listTitleColumns(collection);
  const titles = await readTitles(
    used,
    rows.map(({value}) => value),
    options,
    depth,
  );
  const hidesKey = isTableOfNames(collection);
  return rows.map(({key, value}) => {
    const title = makeTitle(collection, key, value, titles);
    return hidesKey ? title.replace(`${key} `, "") : title;
  });
}

/** Returns the title of each row. */
export const findTitles = (
  collection: string,
  rows: Row<unknown>[],
  signal?: AbortSignal,
): Promise<string[]> => titleRows(collection, rows, {signal}, 1);

/** Returns the titles of the records to which these columns of some records refer. */
export async function readTitles(
  columns: Column[],
  records: unknown[],
  {kept, ...options}: TitleOptions = {},
  depth = 0,
): Promise<Titles> {
  const references =
    depth > DEPTH_MAX
      ? []
      : records.flatMap((record) =>
          columns.flatMap((column) => listReferences(column, memberOf(record, column.name))),
        );
  const titles: Titles = new Map();
  for (const name of references.map((one) => one.join("/")))
    if (kept?.has(name)) titles.set(name, kept.get(name)!);
  await Promise.all(
    [...new Set(references.map(([target]) => target))].map(async (collection) => {
      // A column without a description may be a long text, which can be no key.
      const keys = references.flatMap(([target, key]) =>
        target === collection && key.length <= 128 && !titles.has(`${target}/${key}`) ? key : [],
      );
      const read = await readRecords(collection, keys, options).catch(ignoreUnknown);
      const rows = [...(read?.values() ?? [])];
      const found = await titleRows(collection, rows, {...options, kept}, depth + 1);
      rows.forEach(({key}, index) => titles.set(`${collection}/${key}`, found[index]));
    }),
  );
  // Deeper titles can be cut short.
  if (depth === 0) titles.forEach((title, name) => kept?.set(name, title));
  return titles;
}
