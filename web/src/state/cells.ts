// SPDX-License-Identifier: Apache-2.0
// The ledger has `[]` for an erased cell and for an emptied one, and after a change of type it has
// neither.  Only the node knows which cell is which.
import {isObject} from "jotchain/encoding";
import type {CellStates} from "jotchain/types";

/** The value that is shown for an erased cell.  No form may submit it. */
export const ERASED: readonly never[] = Object.freeze([]);

const isCleared = (value: unknown): boolean => Array.isArray(value) && value.length === 0;

/** Returns a record for showing: without its emptied cells, and with ERASED in the erased ones. */
export function applyStates(value: unknown, {emptied = [], missing = {}}: CellStates): unknown {
  if (!isObject(value)) return value;
  const cells = new Map<string, unknown>(Object.entries(value));
  for (const name of emptied) if (isCleared(cells.get(name))) cells.delete(name);
  for (const [name, cause] of Object.entries(missing))
    if (cause === "erased" && (!cells.has(name) || isCleared(cells.get(name))))
      cells.set(name, ERASED);
  return Object.fromEntries(cells);
}
