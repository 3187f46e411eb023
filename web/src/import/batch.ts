// SPDX-License-Identifier: Apache-2.0
// The limits of one transaction and of one request (docs/SPEC.md, sections 4 and 11).
import {toBytes} from "jotchain/encoding";
import type {Action} from "jotchain/types";

export const ACTIONS_MAX = 64;
const TOKEN_BYTES_MAX = 65_536;
const BODY_BYTES_MAX = 131_072;
const EMPTY_TOKEN_BYTES = {min: 600, max: 1280};
const GAS_PER_BYTE = 8;

/** What an action adds to a transaction. */
export type Cost = {tokenBytes: number; disclosureBytes: number; gas: number};

export const measure = (sealed: Action, disclosures: string[]): Cost => ({
  tokenBytes: (toBytes(JSON.stringify(sealed)).length + 1) * 4 / 3,
  disclosureBytes: disclosures.join("~").length + 1,
  gas: 0,
});

/** A dry run charges each action for a token of its own. */
export const withGas = (cost: Cost, dryRunGas: number): Cost =>
  ({...cost, gas: dryRunGas - GAS_PER_BYTE * EMPTY_TOKEN_BYTES.min});

/** Returns how many of the first actions fit into a transaction. */
export function countFitting(costs: Cost[], gasMax = Infinity) {
  let tokenBytes = EMPTY_TOKEN_BYTES.max;
  let disclosureBytes = 0;
  let gas = GAS_PER_BYTE * tokenBytes;
  for (const [index, cost] of costs.entries()) {
    tokenBytes += cost.tokenBytes;
    disclosureBytes += cost.disclosureBytes;
    gas += cost.gas;
    const isTooLong = tokenBytes > TOKEN_BYTES_MAX || tokenBytes + disclosureBytes > BODY_BYTES_MAX;
    if (index === ACTIONS_MAX || isTooLong || (index > 0 && gas > gasMax)) return index;
  }
  return costs.length;
}
