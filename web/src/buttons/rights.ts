// SPDX-License-Identifier: Apache-2.0
// Who gets a button.  The contract has the last word.
import type {LedgerFunction} from "jotchain/types";
import {findCreate, findUpdate} from "../forms/revisions";
import {listStepOffers} from "../records/offers";
import {listOwnSteps, mayChange} from "../registers/rights";
import {findColumn} from "../registers/served_columns";
import {findFunction} from "../state/network";
import {RUNS, type UsableButton} from "./store";

/**
 * Returns the `update`, the `create` of each linked record, and perhaps the action that notes the
 * run.  Returns nothing unless the user may make all changes.
 */
export function findCalls({table, steps}: UsableButton): LedgerFunction[] | undefined {
  const update = findUpdate(table);
  // The run says that a column was removed.
  const maySet = (column: string): boolean =>
    (!!update && mayChange(table, column)) ||
    listOwnSteps(table).some((step) => step.column === column) ||
    !findColumn(table, column);
  const calls = [
    update ?? (steps.set.length > 0 ? listStepOffers(table).at(0)?.called : undefined),
    ...steps.add.map((one) => findCreate(one.table)),
  ].flatMap((called) => called ?? []);
  const note = steps.add.length > 0 ? findFunction(RUNS.action) : undefined;
  return calls.length > steps.add.length && steps.set.every(({column}) => maySet(column))
    ? [...calls, ...(note ? [note] : [])]
    : undefined;
}
