// SPDX-License-Identifier: Apache-2.0
// A register can consist of several contracts.  The group of each one describes the whole.
import type {Register} from "jotchain/api";
import {currentContracts, describeCollection, findContract} from "./descriptions";

export const nameRegister = (contract: string): string =>
  findContract(contract)?.group?.name || contract;

export const listParts = (contract: string): Register[] =>
  currentContracts.value.filter(({name}) => nameRegister(name) === nameRegister(contract));

/** Sorts by name, but the tables of a group stand together in its order, before later ones. */
export function sortTables(names: string[]): string[] {
  const places = names.toSorted().map((table) => {
    const {name, tables = []} = findContract(describeCollection(table).contract)?.group ?? {};
    return {table, group: name || table, index: [...tables, table].indexOf(table)};
  });
  return places
    .toSorted((a, b) => (a.group === b.group ? a.index - b.index : a.group < b.group ? -1 : 1))
    .map(({table}) => table);
}
