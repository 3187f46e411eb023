// SPDX-License-Identifier: Apache-2.0
// Finds the records that already have the values of rows.  A contract usually refuses such a row,
// and then the dry run names no record.
import type {Collection, RecordName} from "jotchain/types";
import {entriesOf, memberOf} from "../forms/schema";
import {listAllRecords} from "../state/records";
import {walletId} from "../state/session";
import {asText, describesRecord, valuesOf} from "./comparison";
import {readVersions} from "./old_files";
import {paced} from "./pacer";
import {type Finding, groupBy} from "./row";

const RECORDS_THAT_COST_ONE_REQUEST = 200;
const FILTERS_MAX = 4;
const FILTER_LENGTH_MAX = 200;
const HISTORIES_MAX = 20;

const canFilterBy = (value: unknown) =>
  value !== undefined && typeof value !== "object" && asText(value).length <= FILTER_LENGTH_MAX;

async function findRecords(collection: Collection, rows: Finding[]) {
  const found = new Map<Finding, {key: string; value: unknown}>();
  const members = collection.members.filter((member) => !member.private &&
    rows.every(({action}) => canFilterBy(memberOf(valuesOf(action), member.name))));
  if (members.length === 0) return found;
  const writeFilter = (values: unknown) => JSON.stringify(Object.fromEntries(
    members.slice(0, FILTERS_MAX).map(({name}) => [name, memberOf(values, name)])));
  const groups = groupBy(rows, ({action}) => writeFilter(valuesOf(action)));
  const readsAll = collection.count < RECORDS_THAT_COST_ONE_REQUEST * groups.size;
  for (const filter of readsAll ? ["{}"] : groups.keys()) {
    const records = await listAllRecords(collection.name, {where: JSON.parse(filter)});
    for await (const {key, value} of paced(records))
      for (const row of groups.get(writeFilter(value)) ?? [])
        if (describesRecord(valuesOf(row.action), key, value)) found.set(row, {key, value});
  }
  return found;
}

/** Tries several records, because a history names only the first action of each transaction. */
async function isCreatedBy(name: string, collection: string, records: {key: string}[]) {
  for (const {key} of records.slice(0, HISTORIES_MAX)) {
    let creator;
    for await (const version of readVersions({collection, key})) creator = version.action;
    if (creator === name) return true;
  }
  return false;
}

/** A counter or flag may be the reason of the refusal, for example a limit that is reached. */
const hasState = (record: unknown, {action}: Finding) => entriesOf(record).some(([name, value]) =>
  ["number", "boolean"].includes(typeof value) && !(name in valuesOf(action)) &&
    !name.endsWith("_at"));

async function isLastChangedBy(name: string, record: RecordName) {
  const last = (await readVersions(record).next()).value;
  return !!last && last.action === name && last.wallet === walletId.value;
}

/**
 * A faulty row also needs evidence that the function `name` creates records of this collection.
 * Otherwise a refused `delete_course` would count as done because the course exists.
 */
export async function markUnchanged(name: string, collection: Collection, rows: Finding[]) {
  const found = await findRecords(collection, rows);
  const isCreated = await isCreatedBy(name, collection.name, [...found.values()]);
  for (const [row, {key, value}] of found) {
    if (row.fault && !isCreated) continue;
    const record = {collection: collection.name, key};
    if (row.fault && hasState(value, row) && !await isLastChangedBy(name, record)) continue;
    row.record = record;
    row.status = "unchanged";
    row.fault = undefined;
  }
}
