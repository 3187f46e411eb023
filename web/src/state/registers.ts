// SPDX-License-Identifier: Apache-2.0
// A register can consist of several contracts.  Each one describes the whole.
import type {Contract} from "jotchain/types";
import {contracts, describeCollection, memberOf, textOf, textsOf} from "./descriptions";

type Outline = {name: string; tables: string[]};

/** Reads a contract or the payload of its token.  Without an outline, both members are empty. */
export function readOutline(contract: unknown): Outline {
  const outline = memberOf(memberOf(contract, "description"), "register");
  return {name: textOf(memberOf(outline, "name")), tables: textsOf(memberOf(outline, "tables"))};
}

const findOutline = (contract: string): Outline =>
  readOutline(contracts.value.find(({name}) => name === contract));

export const nameRegister = (contract: string): string => findOutline(contract).name || contract;

export const listParts = (contract: string): Contract[] =>
  contracts.value.filter(
    ({name, retired}) => !retired && nameRegister(name) === nameRegister(contract),
  );

/** Sorts by name, but the tables of an outline stand together in its order, before later ones. */
export function sortTables(names: string[]): string[] {
  const places = names.toSorted().map((table) => {
    const {name, tables} = findOutline(describeCollection(table).contract);
    return {table, group: name || table, index: [...tables, table].indexOf(table)};
  });
  return places
    .toSorted((a, b) => (a.group === b.group ? a.index - b.index : a.group < b.group ? -1 : 1))
    .map(({table}) => table);
}
