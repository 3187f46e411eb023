// SPDX-License-Identifier: Apache-2.0
// Writes records as CSV or .xlsx, with the columns and cells of `jotchain export`.
import {isSealed} from "jotchain";
import {canonicalJson, isObject} from "jotchain/encoding";
import {fileDetails, isFile} from "jotchain/file_values";
import type {ListOptions, Row, StoredFile} from "jotchain/types";
import {type Member, listMembers} from "../registers/members";
import {isAuthor, isEmptyList} from "../registers/schema";
import {rankIn, scopeOfCollection} from "../registers/scope";
import {describeCollection, isDeclared, memberOf} from "../state/descriptions";
import {mayRead} from "../state/network";
import {listAllRecords, readRecords} from "../state/records";
import {client} from "../state/session";
import {upload} from "../state/upload";
import {language, t} from "../texts";
import "../texts/en_register";
import {formatList} from "../texts/format";
import {compareTexts} from "../texts/unicode";
import {Button, Note, downloadFile} from "../ui/basics";
import {downloadCsv, escapeFormulas, quoteCell} from "../ui/download";
import {Sheet, showDialog} from "../widgets/sheet";

export type ExportFormat = "csv" | "xlsx";
type Cell = string | number | boolean;

const SORT_ATTEMPTS_MAX = 3;

export {downloadCsv};

/** Says which columns have got apostrophes, and offers the file without them. */
function exportCsv(name: string, rows: string[][]): void {
  downloadCsv(name, rows);
  const changed = rows[0].filter((_, column) =>
    rows.some((row) => escapeFormulas(row[column]) !== row[column]));
  if (changed.length > 0) showDialog(<Sheet title={t.common.export}>
    <Note kind="warn" title={t.register.hasApostrophes(formatList(changed))}>
      {t.register.whyApostrophes}
    </Note>
    <p>{t.register.exactAdvice}</p>
    <Button class="after" icon="export" onClick={() => downloadCsv(name, rows, ",", quoteCell)}>
      {t.register.exportExact}
    </Button>
  </Sheet>);
}

/** docs/SPEC.md describes these members of a request for a workbook. */
type WorkbookOptions = {formats?: string[]; labels?: string; at?: number};

/** `file` has no extension.  The node writes a workbook, and only for a user who is signed in. */
export async function downloadWorkbook(file: string, request: object): Promise<void> {
  const body = new Blob([JSON.stringify(request)], {type: "application/json"});
  downloadFile(`${file}.xlsx`, await (await upload("/v1/workbook", body)).blob());
}

export async function downloadTable(
  name: string, rows: Cell[][], format: ExportFormat, options?: WorkbookOptions, file = name,
): Promise<void> {
  if (format === "csv") return exportCsv(`${file}.csv`, rows.map((row) => row.map(String)));
  await downloadWorkbook(file, {name, rows, ...options});
}

/** A cell has the names of its files, or the digest of one that the user cannot read. */
const nameFiles = (files: StoredFile[]): unknown =>
  files.map((file) => memberOf(file, "secret")).find(isSealed) ??
    files.flatMap((file) => fileDetails(file)?.name ?? []).join(", ");

/** Nested members get columns such as `address.town`. */
export function flatten(value: unknown, column = ""): [string, unknown][] {
  const files = [value].flat();
  if (files.length > 0 && files.every(isFile)) return [[column || "value", nameFiles(files)]];
  if (!isObject(value)) return [[column || "value", value]];
  return Object.entries(value)
    .flatMap(([name, member]) => flatten(member, column ? `${column}.${name}` : name));
}

function rankColumn(collection: string, name: string) {
  const scope = scopeOfCollection(collection);
  if (scope.isDescribed && name !== "key") return 1 + rankIn(scope, name.split(".", 1));
  if (name === "key" || name === "id") return 0;
  return name === "name" ? 1 : isAuthor(name) ? 3 : 2;
}

function findFormat(members: Member[], [name, ...rest]: string[]): string {
  const member = members.find((one) => one.name === name && !one.isList);
  return member && rest.length ? findFormat(member.members, rest) : member?.schema.format ?? "";
}

export function toCell(value: unknown, isPrivate: boolean): Cell {
  if (value === undefined || value === null || isSealed(value)) return "";
  if (isPrivate && isEmptyList(value)) return "";
  return typeof value === "object" ? canonicalJson(value) : value as Cell;
}

/** `hidden` names members that get no column. */
type Output = {file?: string; hidden?: string[]};

async function exportRows(
  collection: string, rows: Row<unknown>[], format: ExportFormat, {file, hidden}: Output,
  at?: number,
) {
  const members =
    (await client.collections()).find((one) => one.name === collection)?.members ?? [];
  const privateNames = members.filter((one) => one.private).map((one) => one.name);
  const records = rows.map(({key, value}) => new Map([["key", key], ...flatten(value)]));
  const names = new Set(rows.length ? [] : members.map((one) => one.name));
  const unreadable = new Set<string>();
  for (const record of records) {
    for (const [column, value] of record) {
      names.add(column);
      if (isSealed(value) && !mayRead(collection)) unreadable.add(column);
    }
  }
  const hasKeyAsId = rows.every(({key, value}) =>
    memberOf(value, "id") === key && memberOf(value, "key") === undefined);
  if (hasKeyAsId || describeCollection(collection).key.length === 1) names.delete("key");
  const columns = [...names]
    .filter((column) => !unreadable.has(column) && !hidden?.includes(column.split(".")[0]))
    .sort().sort((a, b) => rankColumn(collection, a) - rankColumn(collection, b));
  const cells = records.map((record) =>
    columns.map((column) => toCell(record.get(column), privateNames.includes(column))));
  const formats = columns.map((column) => findFormat(listMembers(collection), column.split(".")));
  await downloadTable(collection, [columns, ...cells], format, {
    formats: formats.some(Boolean) ? formats : undefined,
    labels: isDeclared(collection) ? language.value : undefined, at,
  }, file);
}

/** Downloads all records that the options select.  `key` can have any number of keys. */
export async function exportRecords(collection: string, options: ListOptions = {},
  format: ExportFormat = "csv", output: Output = {}) {
  const {key: keys, sort, ...conditions} = options;
  if (keys) {
    const found = await readRecords(collection, keys, conditions);
    return exportRows(collection, keys.flatMap((key) => found.get(key) ?? []), format, output);
  }
  // The node can read all pages from one block only if it need not search or sort.
  const isPlain = !sort && Object.values(conditions).every((one) =>
    one === undefined || (isObject(one) && !Object.keys(one).length));
  for (let attempt = 1; ; ++attempt) {
    const {height} = await client.list(collection, {limit: 0});
    const rows = await listAllRecords(collection, isPlain ? {at: height} : options);
    if (!sort) rows.sort((a, b) => compareTexts(a.key, b.key));  // as the page shows them
    // No record is missing or repeated, but one that has changed meanwhile can be out of order.
    if (!sort || attempt === SORT_ATTEMPTS_MAX || rows.every((row) => row.height <= height))
      return exportRows(collection, rows, format, output,
        typeof options.at === "number" ? options.at : undefined);
  }
}
