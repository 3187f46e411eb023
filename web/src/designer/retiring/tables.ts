// SPDX-License-Identifier: Apache-2.0
// The state of a retirement follows from the contracts.  src/tasks/design/retiring has its steps.
import type {Register} from "jotchain/api";
import {
  contracts,
  describeCollection,
  isDeclared,
  isHiddenCollection,
  listTableNames,
} from "../../state/descriptions";
import {listParts} from "../../state/registers";

export const isClosed = (table: string): boolean => describeCollection(table).closed;

export const listRegisterTables = (contract: string): string[] =>
  listParts(contract).flatMap(listTableNames).filter(isDeclared);

/** What is retired of one contract. */
export type RetiredPart = {
  contract: Register;
  tables: string[];
  /** No declared table remains, so the contract ends. */
  isWhole: boolean;
  /** The tables, and of a whole contract also its other collections, such as certificates. */
  collections: string[];
};

/** It leaves out what is retired already. */
export const listRetiredParts = (chosen: string[]): RetiredPart[] =>
  contracts.value.flatMap((contract) => {
    const all = listTableNames(contract).filter((name) => !isHiddenCollection(name));
    const tables = all.filter((name) => chosen.includes(name));
    const isWhole = tables.length === all.filter(isDeclared).length;
    return contract.retired || tables.length === 0
      ? []
      : {contract, tables, isWhole, collections: isWhole ? all : tables};
  });
