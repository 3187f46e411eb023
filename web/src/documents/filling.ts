// SPDX-License-Identifier: Apache-2.0
// Finds the content of each field for each record, and lists what is missing.
import {readCurrentCodes} from "../certificates/current";
import {alignOf} from "../records/column_value";
import type {ListedRows} from "../state/documents";
import {labelOf, writeToday} from "../texts/format";
import {type Cell, makeGap, writeDate, writeHeading} from "./cells";
import {labelField, labelPath, resolveLink, resolvePath} from "./fields";
import {type Reading, readCells, readLinkedKeys} from "./reading";
import {readLogo} from "./store";
import {type Field, type RowsField, writeField} from "./wording";

/** `heading` is in the language of the document, and `label` in that of the user. */
type GridColumn = {heading: string; label: string; class?: string};
export type Table = {kind: "table"; columns: GridColumn[]; rows: Cell[][]};
export type Content = Cell | Table | {kind: "logo" | "qr"; text: string};
/** `contents` has each field under its stored form. */
export type Filled = {key: string; contents: Map<string, Content>; problems: string[]};

/** `office` is the one whose logo the documents get. */
export type Job = {table: string; keys: string[]; office: string; only?: ListedRows};
type FindContent = (key: string) => Content;

const allowEmpty = (cell: Cell, isOptional: boolean): Cell =>
  isOptional && cell.kind === "gap" && cell.isEmpty ? {kind: "text", text: ""} : cell;

async function readTable(field: RowsField, job: Job, reading: Reading): Promise<FindContent> {
  const link = resolveLink(job.table, field);
  const paths = field.paths.map((path) => resolvePath(field.table, path));
  if (!link || paths.some((path) => path.length === 0)) return () => makeGap("removed");
  const linked = await readLinkedKeys(link, job.keys, reading.signal);
  if (!(linked instanceof Map)) return () => linked;
  if (job.only && Object.hasOwn(job.only, field.table)) {
    const listed = new Set(job.only[field.table]);
    for (const [key, rows] of linked)
      linked.set(
        key,
        rows.filter((row) => listed.has(row)),
      );
  }
  const findCell = await readCells(field.table, [...linked.values()].flat(), paths, reading);
  const columns = paths.map((path, at) => ({
    heading: writeHeading(reading, path.at(-1)!),
    label: `${labelOf(field.table)}: ${labelPath(field.table, field.paths[at])}`,
    class: path.at(-1)!.declared.kind === "date" ? "date" : alignOf(path.at(-1)!),
  }));
  return (key) => {
    const rows = linked
      .get(key)!
      .map((row) => paths.map((path) => allowEmpty(findCell(row, path), field.isOptional)));
    return rows.length > 0
      ? {kind: "table", columns, rows}
      : allowEmpty(makeGap("empty"), field.isOptional);
  };
}

async function readCodes({table, keys}: Job, {signal}: Reading): Promise<FindContent> {
  const codes = await readCurrentCodes(table, keys, signal);
  return (key) => {
    const code = codes.get(key)!;
    return "link" in code ? {kind: "qr", text: code.link} : {kind: "gap", reason: code.reason};
  };
}

export function listProblems(label: string, content: Content): string[] {
  if (content.kind === "gap") return [`${label} (${content.reason})`];
  if (content.kind !== "table") return [];
  const {columns, rows} = content;
  const all = columns.flatMap((one, at) => rows.flatMap((row) => listProblems(one.label, row[at])));
  return [...new Set(all)];
}

export async function fillFields(fields: Field[], job: Job, reading: Reading): Promise<Filled[]> {
  const {table, keys, office} = job;
  const paths = new Map(
    fields.flatMap((one) =>
      one.kind === "column" ? [[one.path, resolvePath(table, one.path)]] : [],
    ),
  );
  const findCell = await readCells(table, keys, [...paths.values()], reading);
  async function readField(field: Field): Promise<FindContent> {
    switch (field.kind) {
      case "column":
        return (key) => allowEmpty(findCell(key, paths.get(field.path)!), field.isOptional);
      case "rows":
        return readTable(field, job, reading);
      case "qr":
        return readCodes(job, reading);
      case "today":
        return () => ({kind: "text", text: writeDate(reading.locale, writeToday())});
      case "logo": {
        const text = await readLogo(office, reading.signal);
        return () => (text ? {kind: "logo", text} : makeGap("no_logo"));
      }
    }
  }
  const filled = keys.map((key): Filled => ({key, contents: new Map(), problems: []}));
  for (const [name, field] of new Map(fields.map((one) => [writeField(one), one]))) {
    const [label, findContent] = [labelField(table, field), await readField(field)];
    for (const {key, contents, problems} of filled) {
      const content = findContent(key);
      contents.set(name, content);
      problems.push(...listProblems(label, content));
    }
  }
  return filled;
}
