// SPDX-License-Identifier: Apache-2.0
// Where the rows of a file can go.  A wrong table can publish them, so the page never takes one
// only because it comes first.
import type {LedgerFunction} from "jotchain/types";
import {findObstacle} from "../forms/readers";
import {findCreate, findUpdate} from "../forms/revisions";
import {functionsUsing} from "../records/actions";
import {createsRecord, findSubject, mayImport} from "../registers/schema";
import {listCollections} from "../state/collections";
import {describeAction, hasDividedUpdate, isDeclared} from "../state/descriptions";
import {functions} from "../state/network";
import type {ChosenFile} from "./file_drop";
import {FILE_MIB_MAX} from "./preview";
import {Source} from "./source";

export type TableTarget = {label: string; called: LedgerFunction};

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
  listCollections().flatMap(({name, label}) => {
    const called = findImport(name);
    return called ? {label, called} : [];
  });

/** `given` is offered even if only programs call it, because the address has named it. */
export const listOtherActions = (tables: TableTarget[], given?: LedgerFunction): LedgerFunction[] =>
  functions.value
    .filter((one) => mayImport(one) || one.name === given?.name)
    .filter((one) => tables.every(({called}) => called.name !== one.name));

/**
 * Returns the file as the node reads it for the only table that its headings fit.  The node gets it
 * once for each table.  So it gets none that is large, or that may have values which it must not see.
 */
export async function readForFittingTable(
  {name, bytes}: ChosenFile,
  read: (source: Source) => Promise<void>,
): Promise<Source | undefined> {
  const tables = listTables().map(({called}) => called);
  if (tables.length * bytes.size > FILE_MIB_MAX << 20 || tables.some((one) => findObstacle(one)))
    return undefined;
  const sources = tables.map((called) => new Source(called, name, bytes));
  // oxlint-disable-next-line no-await-in-loop -- the node takes one file of a wallet at a time
  for (const source of sources) await read(source);
  const fitting = sources.filter(({layout}) => layout.value!.fits);
  return fitting.length === 1 ? fitting[0] : undefined;
}
