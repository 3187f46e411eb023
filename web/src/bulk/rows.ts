// SPDX-License-Identifier: Apache-2.0
// The unit of bulk work.
import {FunctionChangedError, SignedOutError} from "jotchain/errors";
import {type SealedAction, sealEach} from "jotchain/submit";
import type {Action, LedgerFunction} from "jotchain/types";
import {type Cost, costOf, sumCosts} from "../state/batch";
import {acceptsReaders} from "../state/readers";
import {client, walletId} from "../state/session";

/** Its actions stay in one transaction. */
export type BulkRow = {
  actions: Action[];
  /** That of their dry run, without the token. */
  gas?: number;
  /** The codes of the doubts that the user has answered. */
  force?: string[];
};

/** Returns the row that has the action with this index, among the actions of all rows. */
export const findRowOf = <Row extends BulkRow>(rows: Row[], action: number): Row =>
  rows.flatMap((row) => row.actions.map(() => row))[action];

export const costOfRow = (sealed: SealedAction[], gas?: number): Cost =>
  sumCosts(
    sealed.map((action) => costOf(action)),
    gas,
  );

/** `functions` has the versions for which the user saw which columns become public. */
export async function sealRows(
  rows: BulkRow[],
  functions: LedgerFunction[],
): Promise<SealedAction[][]> {
  if (!walletId.value) throw new SignedOutError();
  const actions = rows.flatMap((row) => row.actions);
  if (actions.some(({action}) => !functions.some(({name}) => name === action)))
    throw new FunctionChangedError();
  const sealed = await sealEach(client, walletId.value, actions, {
    functions,
    acceptNewReaders: acceptsReaders(actions, functions),
  });
  return rows.map((row) => sealed.splice(0, row.actions.length));
}
