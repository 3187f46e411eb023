// SPDX-License-Identifier: Apache-2.0
import type {Register} from "jotchain/api";
import {findTable} from "../state/descriptions";

function writeTable(contract: Register, name: string): string {
  const {actions, views, forms} = contract;
  const parts = [...actions, ...views, ...forms].filter(({table}) => table === name);
  return JSON.stringify([findTable(contract, name), parts]);
}

/** Returns the tables that are new, removed or described differently, except for hidden ones. */
export function listChangedTables(before: Register | undefined, after: Register): string[] {
  const visible = [...after.tables, ...(before?.tables ?? [])].filter(({hidden}) => !hidden);
  return [...new Set(visible.map(({name}) => name))].filter(
    (name) => !before || writeTable(before, name) !== writeTable(after, name),
  );
}
