// SPDX-License-Identifier: Apache-2.0
// Decides what becomes of each file of a folder, and attaches the files.
//
// No journal is needed after an interruption.  A record has the hash of each file, and an update
// names the revision that was compared, so the contract refuses a second one.
import {toHex} from "jotchain/encoding";
import {fileDetails, isFile} from "jotchain/file_values";
import {uploadFile} from "jotchain/files";
import {READERS} from "jotchain/schema";
import type {Action, LedgerFunction, StoredFile} from "jotchain/types";
import {awaitRefusals, saveEach} from "../../bulk/save_each";
import {describeUploadFailure, findMisfit} from "../../files/words";
import {makeUpdate} from "../../forms/revisions";
import type {TitledRecord} from "../../records/action_sheets";
import {type Column, isRevision} from "../../registers/columns";
import {mayChange} from "../../registers/rights";
import {
  fileLimitsOf,
  isSimple,
  takesFiles,
  typeOfPart,
  typeOfRecord,
} from "../../registers/served_types";
import {type Titles, showKey, showValue} from "../../registers/titles";
import {describeCollection, memberOf, textsOf} from "../../state/descriptions";
import {linkToList} from "../../state/router";
import {client} from "../../state/session";
import {t} from "../../texts";
import "../../texts/en/transfer";
import {formatList} from "../../texts/format";
import {NameIndex} from "./file_matches";

/** The node keeps an upload only for a while unless a transaction names it. */
const BATCH_FILES = 16,
  BATCH_BYTES = 32_000_000;

/** `found` has the records that each file mentions. */
export type Matching = {
  label: string;
  found: Map<File, TitledRecord[]>;
  count: number;
  /** The last one is that which the table shows. */
  listTexts: (record: TitledRecord) => string[];
};
export type Match = {
  file: File;
  record?: TitledRecord;
  kind: keyof typeof t.folder.lists;
  note?: string;
  replaced?: StoredFile;
};
export type Target = {called: LedgerFunction; column: Column};

export const listFileColumns = (called: LedgerFunction, columns: Column[]): Column[] =>
  columns.filter(
    ({name, scope}) =>
      mayChange(scope.name, name) && takesFiles(typeOfPart(typeOfRecord(called), name)),
  );

export const listFiles = (record: unknown, {name}: Column): StoredFile[] =>
  [memberOf(record, name)].flat().filter(isFile);

/** Tries each simple column, and a key of several.  The one that fits most files comes first. */
export function listMatchings(
  files: File[],
  records: TitledRecord[],
  columns: Column[],
  titles: Titles,
): Matching[] {
  function match(label: string, listTexts: Matching["listTexts"]): Matching {
    const index = new NameIndex(records, listTexts);
    const found = new Map(files.map((file) => [file, index.find(file.name)]));
    const count = [...found.values()].filter(({length}) => length === 1).length;
    return {label, found, count, listTexts};
  }
  const {collection} = records[0];
  const key = columns.filter(({name}) => describeCollection(collection).key.includes(name));
  const matchings = columns
    .filter((one) => !isRevision(one) && isSimple(one) && one.kind !== "bool")
    .map((column) =>
      match(column.label, ({shown}) => {
        const value = memberOf(shown, column.name) ?? "";
        return typeof value === "object" ? [] : [String(value), showValue(column, value, titles)];
      }),
    );
  if (key.length > 1)
    matchings.unshift(
      match(formatList(key.map(({label}) => label)), (record) => [showKey(collection, record.key)]),
    );
  return matchings.toSorted((a, b) => b.count - a.count);
}

const hashes = new WeakMap<File, string>();

async function hashFile(file: File): Promise<string> {
  if (!hashes.has(file))
    hashes.set(
      file,
      toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", await file.arrayBuffer()))),
    );
  return hashes.get(file)!;
}

async function compare(
  file: File,
  records: TitledRecord[],
  {called, column}: Target,
): Promise<Match> {
  if (records.length !== 1)
    return {
      file,
      kind: "missed",
      note: records.length ? t.folder.severalRecords : t.folder.noRecord,
    };
  const [record] = records;
  const type = typeOfPart(typeOfRecord(called), column.name);
  const misfit = findMisfit(file, fileLimitsOf(type.items ?? type));
  if (misfit) return {file, record, kind: "missed", note: misfit};
  const stored = listFiles(record.shown, column);
  const similar = stored.filter(({size}) => size === file.size).map(fileDetails);
  const hash = similar.length > 0 && (await hashFile(file));
  if (similar.some((one) => one?.sha256 === hash)) return {file, record, kind: "attached"};
  if (column.isList && similar.includes(undefined))
    return {file, record, kind: "missed", note: t.folder.notComparable};
  const replaced = stored.find((one) => !column.isList || fileDetails(one)?.name === file.name);
  return !replaced
    ? {file, record, kind: "new"}
    : {
        file,
        record,
        replaced,
        kind: "replaces",
        note: t.folder.replaces(fileDetails(replaced)?.name ?? ""),
      };
}

export async function planFolder({found}: Matching, target: Target): Promise<Match[]> {
  const matches: Match[] = [];
  for (const [file, records] of found)
    matches.push(
      // oxlint-disable-next-line no-await-in-loop -- a file must be in memory to be hashed
      await compare(file, records, target).catch((error: unknown): Match => ({
        file,
        kind: "missed",
        note: describeUploadFailure(error),
      })),
    );
  // Subfolders can have files of one name.
  const places = new Map<string, Match[]>();
  for (const match of matches.filter(({kind}) => kind !== "missed")) {
    const place = JSON.stringify([match.record!.key, target.column.isList && match.file.name]);
    places.set(place, [...(places.get(place) ?? []), match]);
  }
  for (const rivals of places.values())
    for (const match of rivals.length > 1 ? rivals.filter(({kind}) => kind !== "attached") : [])
      Object.assign(match, {kind: "missed", note: t.folder.severalFiles});
  return matches;
}

type Upload = Target & {
  addReason: (action: Action) => Action;
  signal: AbortSignal;
  onUploaded: () => void;
};

/** Uploads the files of one record, and returns the update that names them. */
async function upload(matches: Match[], task: Upload): Promise<Action> {
  const {called, column, signal} = task;
  const {stored, shown} = matches[0].record!;
  const update = (value: unknown): Action =>
    makeUpdate(called, stored, new Map([[column.name, value]]), {shown});
  const readers = textsOf(update(memberOf(shown, column.name))[READERS]);
  const files = listFiles(shown, column).filter(
    (one) => !matches.some(({replaced}) => replaced === one),
  );
  for (const {file} of matches) {
    files.push(
      // oxlint-disable-next-line no-await-in-loop -- a browser has only six connections to a node
      await uploadFile(client, file, {
        action: called.name,
        argument: `record.${column.name}`,
        readers,
        signal,
      }),
    );
    task.onUploaded();
  }
  return task.addReason(update(column.isList ? files : files[0]));
}

/** Returns "" for each file that is now attached, and the reason for each that was refused. */
export async function attachFiles(matches: Match[], task: Upload): Promise<Map<File, string>> {
  const {collection} = matches[0].record!;
  const open = new Map<string, Match[]>();
  for (const match of matches)
    open.set(match.record!.key, [...(open.get(match.record!.key) ?? []), match]);
  const results = new Map<File, string>();
  const note = (key: string, refusal = ""): void =>
    open.get(key)!.forEach(({file}) => results.set(file, refusal));
  const batch = new Map<string, Action>();
  const saving: Promise<void>[] = [];
  async function saveBatch(): Promise<void> {
    const outcomes = await saveEach(
      collection,
      batch,
      (count) => ({title: t.folder.saved(t.register.records(count)), link: linkToList(collection)}),
      {seen: [task.called]},
    );
    saving.push(
      awaitRefusals(outcomes).then((refusals) =>
        outcomes.forEach((_, key) => note(key, refusals.get(key))),
      ),
    );
    batch.clear();
  }
  for (const [key, own] of open) {
    if (task.signal.aborted) break;
    // oxlint-disable-next-line no-await-in-loop -- a browser has only six connections to a node
    await upload(own, task).then(
      (action) => batch.set(key, action),
      (error: unknown) => task.signal.aborted || note(key, describeUploadFailure(error)),
    );
    const sizes = [...batch.keys()].flatMap((one) => open.get(one)!.map(({file}) => file.size));
    if (sizes.length >= BATCH_FILES || sizes.reduce((a, b) => a + b, 0) >= BATCH_BYTES)
      // oxlint-disable-next-line no-await-in-loop -- the transactions have an order
      await saveBatch();
  }
  await saveBatch();
  await Promise.all(saving);
  return results;
}
