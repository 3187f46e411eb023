// SPDX-License-Identifier: Apache-2.0
// Whom a picker of people offers for a column.  The contract accepts any wallet.
import type {RegisterCondition, RegisterTable} from "jotchain/api";

type Wallet = {id: string; roles: string[]};

/** An admin is a person, although the founder of a network can share a wallet with a node. */
export const isNodeWallet = ({id, roles}: Wallet, thisNode: string): boolean =>
  !roles.includes("admin") &&
  (id === thisNode || roles.includes("miner") || roles.includes("witness"));

/** Returns TABLE.COLUMN for the end of a path of references. */
function followPath(tables: RegisterTable[], table: string, [name, ...rest]: string[]): string {
  if (rest.length === 0) return `${table}.${name}`;
  const column = tables.find((one) => one.name === table)?.columns.find((one) => one.name === name);
  return followPath(tables, column?.target ?? "", rest);
}

function listCallerColumns(
  tables: RegisterTable[],
  table: string,
  conditions: RegisterCondition[],
): string[] {
  return conditions.flatMap(({collection, where = [], member = "", op, variable}) => {
    if (collection) return op === "some" ? listCallerColumns(tables, collection, where) : [];
    return op === "eq" && variable === "caller" ? followPath(tables, table, member.split(".")) : [];
  });
}

/**
 * Returns the roles whose rights compare one of the columns, given as TABLE.COLUMN, with the caller.
 * It is empty if there is no such right, or if one of them is for everyone.
 */
export function listNeededRoles(tables: RegisterTable[], columns: string[]): string[] {
  const comparing = tables.flatMap(({name, rights}) =>
    [...(rights?.read ?? []), ...(rights?.update ?? []), ...(rights?.steps ?? [])].filter(
      ({where}) => listCallerColumns(tables, name, where).some((one) => columns.includes(one)),
    ),
  );
  if (comparing.some(({roles}) => roles.length === 0)) return [];
  return [...new Set(comparing.flatMap(({roles}) => roles))];
}
