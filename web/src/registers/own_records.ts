// SPDX-License-Identifier: Apache-2.0
// Records that belong to people.  The column `account` has a wallet, whose name is the record's key.
import {computed} from "@preact/signals";
import type {RegisterCondition} from "jotchain/api";
import {type Description, listDescriptions, memberOf, textOf} from "../state/descriptions";
import {VALUES_ONLY, readRecords} from "../state/records";
import {findColumnIn, findPresentName} from "./served_columns";
import {findTitles, ignoreUnknown, showKeyBeside} from "./titles";

const ACCOUNT = "account";

/** `roles` read a record because it is their own. */
export type PersonalTable = {collection: string; column: string; roles: string[]};
/** `title` includes the key.  `wallet` is empty if the record has none. */
export type OwnRecord = PersonalTable & {key: string; title: string; wallet: string};

function readPersonalTable(table: Description): PersonalTable[] {
  const column = findPresentName(table.name, ACCOUNT);
  const account = findColumnIn(table, column);
  const isPersonal =
    table.key.length === 1 &&
    account?.type?.kind === "wallet" &&
    account.unique &&
    account.presence !== "always_stored";
  if (!isPersonal) return [];
  const isOwn = ({member, op, variable}: RegisterCondition): boolean =>
    member === column && op === "eq" && variable === "caller";
  const roles = (table.rights?.read ?? []).flatMap((right) =>
    right.where.some(isOwn) ? right.roles : [],
  );
  return [{collection: table.name, column, roles: [...new Set(roles)]}];
}

const personalTables = computed(() => listDescriptions().flatMap(readPersonalTable));

export const listPersonalTables = (): string[] =>
  personalTables.value.map(({collection}) => collection);
export const findPersonalTable = (name: string): PersonalTable | undefined =>
  personalTables.value.find(({collection}) => collection === name);

async function readFromTable(table: PersonalTable, keys: string[]): Promise<OwnRecord[]> {
  const {collection, column, roles} = table;
  const found = await readRecords(collection, keys, VALUES_ONLY).catch(ignoreUnknown);
  const rows = [...(found?.values() ?? [])];
  const titles = await findTitles(collection, rows);
  return rows.map(({key, value}, index) => ({
    collection,
    column,
    roles,
    key,
    title: titles[index] + (showKeyBeside(collection, key, titles[index]) && ` (${key})`),
    wallet: textOf(memberOf(value, column)),
  }));
}

/** Returns the records with these keys, from one table or from all. */
export async function readOwnRecords(keys: string[], collection?: string): Promise<OwnRecord[]> {
  const tables = personalTables.value.filter((one) => !collection || one.collection === collection);
  return (await Promise.all(tables.map((table) => readFromTable(table, keys)))).flat();
}
