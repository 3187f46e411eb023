// SPDX-License-Identifier: Apache-2.0
// Finds with dry runs what rows cost, and which of them would be refused.  For the rows of a file,
// the node does this itself.
import {ApiError, ArgumentError, RefusedError, hasStatus} from "jotchain/errors";
import type {SealedAction} from "jotchain/submit";
import type {Doubt, LedgerFunction, Outcome} from "jotchain/types";
import {countFitting} from "../state/batch";
import {client, walletId} from "../state/session";
import {type BulkRow, costOfRow, findRowOf, sealRows} from "./rows";

export type Finding = {gas?: number; error?: Error; doubts?: Doubt[]};

/** A dry run charges each action for a token of its own, which has at least 600 further bytes. */
const EMPTY_TOKEN_GAS = 4800;

/** Returns what sending the action would throw. */
const toError = ({name, message, code, values}: Outcome): Error =>
  name
    ? new ApiError({status: 422, name, detail: message}, 0)
    : new RefusedError({message, code, values});

async function runDry(rows: SealedAction[][]): Promise<Finding[]> {
  const actions = rows.flat().map(({sealed}) => sealed);
  const disclosures = rows.flat().flatMap((one) => one.disclosures);
  try {
    const {results}: {results: Outcome[]} = await client.request("/v1/dry-run", {
      body: {wallet: walletId.value, each: true, actions, disclosures},
    });
    return rows.map((sealed) => {
      const outcomes = results.splice(0, sealed.length);
      const refused = outcomes.find(({status}) => status !== "applied");
      return {
        gas:
          outcomes.reduce((sum, {gas}) => sum + gas - EMPTY_TOKEN_GAS, 0) - costOfRow(sealed).gas,
        error: refused && toError(refused),
        doubts: outcomes.flatMap(({doubts = []}) => doubts),
      };
    });
  } catch (error) {
    if (!hasStatus(error, 413) || rows.length === 1) throw error;
    return runDry(rows.slice(0, rows.length / 2));
  }
}

/** Returns the findings for as many of the first rows as one dry run takes, and at least one. */
export async function checkFirst(rows: BulkRow[], functions: LedgerFunction[]): Promise<Finding[]> {
  try {
    const sealed = await sealRows(rows, functions);
    return await runDry(sealed.slice(0, countFitting(sealed.map((row) => costOfRow(row))) || 1));
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    const index = rows.indexOf(findRowOf(rows, error.action));
    return index === 0 ? [{error}] : checkFirst(rows.slice(0, index), functions);
  }
}
