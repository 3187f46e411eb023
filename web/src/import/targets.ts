// SPDX-License-Identifier: Apache-2.0
// Where the rows of a file can go.  A wrong table can publish them, so the page never takes one
// only because it comes first.
import type {LedgerFunction} from "jotchain/types";
import {findObstacle} from "../forms/readers";
import {findCreate, findUpdate} from "../forms/revisions";
import {findKeyArgument, functionsUsing} from "../records/actions";
import {createsRecord, findSubject, mayImport} from "../registers/arguments";
import {listColumns} from "../registers/columns";
import {listCollections} from "../state/collections";
import {
  describeAction,
  describeCollection,
  hasDividedUpdate,
  isDeclared,
} from "../state/descriptions";
import {functions} from "../state/network";
import type {ChosenFile} from "./file_drop";
import {FILE_MIB_MAX} from "./preview";
import {Source} from "./source";

export type TableTarget = {label: string; called: LedgerFunction; group?: string};

/** Returns the action with which the user imports into a table, if there is exactly one. */
export function findImport(table: string): LedgerFunction | undefined {
  if (isDeclared(table))
    return findCreate(table) ?? (hasDividedUpdate(table) ? findUpdate(table) : undefined);
  const adding = functionsUsing(table)
    .filter((one) => mayImport(one) && !describeAction(one.name))
    .filter((one) => createsRecord(one) && findSubject(one) === table);
  return adding.length === 1 ? adding[0] : undefined;
}

export const listTables = (): TableTarget[] =>
  listCollections().flatMap(({name, label, group}) => {
    const called = findImport(name);
    return called ? {label, called, group} : [];
  });

/**
 * Returns the actions that can take the rows of a file for a table, first those that add rows.  A
 * written action belongs to each table that it uses.  The empty name has those that use none.
 */
export function listActions(table: string): LedgerFunction[] {
  const usual = findImport(table);
  function place(one: LedgerFunction): number {
    if (one !== usual) return mayAddWith(one, table) ? 1 : 3;
    return describeAction(one.name)?.verb === "update" ? 2 : 0;
  }
  return functions.value
    .filter((one) => {
      const tables = listTablesOf(one);
      const belongs = tables.length > 0 ? tables.includes(table) : !table;
      return one === usual || (belongs && mayImport(one));
    })
    .toSorted((a, b) => place(a) - place(b));
}

function listTablesOf({name, collections}: LedgerFunction): string[] {
  const {verb, collection = ""} = describeAction(name) ?? {};
  if (verb) return [collection];
  return listCollections()
    .map((one) => one.name)
    .filter((table) => collections.includes(table));
}

/** Such an action takes what the key of the table refers to, as Enrol takes a course. */
function mayAddWith(called: LedgerFunction, table: string): boolean {
  const targets = listColumns(table)
    .filter(({name}) => describeCollection(table).key.includes(name))
    .flatMap(({target}) => target ?? []);
  return targets.length > 0 && targets.every((target) => findKeyArgument(called, target));
}

/** Returns the table under which an action is offered. */
export function findTableOf(called: LedgerFunction): string {
  const used = listTablesOf(called);
  return used.find((table) => listActions(table)[0]?.name === called.name) ?? used.at(0) ?? "";
}

type Read = (source: Source) => Promise<void>;
/** Without `source`, the user must choose.  `compared` has the best fit first. */
export type Placement = {source?: Source; compared: Source[]};

export const countFitting = ({layout}: Source): number =>
  layout.value!.columns.filter(({field}) => field).length;

const rank = (sources: Source[]): Source[] =>
  sources.toSorted((a, b) => countFitting(b) - countFitting(a));

/**
 * Returns the file as the node reads it for each table but `skipped`.  The node gets it once for
 * each table.  So it gets none that is large, or that may have values which it must not see.
 */
async function readForTables(
  {name, bytes}: ChosenFile,
  read: Read,
  skipped?: LedgerFunction,
): Promise<Source[] | undefined> {
  const all = listTables().map(({called}) => called);
  const tables = all.filter((one) => one.name !== skipped?.name);
  if (all.length * bytes.size > FILE_MIB_MAX << 20 || tables.some((one) => findObstacle(one)))
    return undefined;
  const sources = tables.map((called) => new Source(called, name, bytes));
  // oxlint-disable-next-line no-await-in-loop -- the node takes one file of a wallet at a time
  for (const source of sources) await read(source);
  return sources;
}

/** Takes the only table that the headings fit. */
export async function placeByHeadings(file: ChosenFile, read: Read): Promise<Placement> {
  const compared = rank((await readForTables(file, read)) ?? []);
  const fitting = compared.filter(({layout}) => layout.value!.fits);
  return {source: fitting.length === 1 ? fitting[0] : undefined, compared};
}

/** Takes the table from which the user came, unless another one may fit more of the headings. */
export async function placeInOrigin(own: Source, read: Read): Promise<Placement> {
  const {fits, columns} = own.layout.value!;
  const isTable = listTables().some(({called}) => called.name === own.target.name);
  if (!isTable || fits || countFitting(own) === columns.length) return {source: own, compared: []};
  const file = {name: own.name, bytes: own.file};
  // If the node cannot read the file for another table, the user can still choose her own.
  const others = await readForTables(file, read, own.target).catch(() => undefined);
  const compared = others ? rank([own, ...others]) : [];
  return {source: compared[0] === own ? own : undefined, compared};
}
