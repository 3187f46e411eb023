// SPDX-License-Identifier: Apache-2.0
// The node names the doubts about each row.  The page leaves such a row out until the user
// includes it, and lists the rows by their kind of doubt.
import type {CheckedRow, NodeRemark} from "./preview";

export const DOUBTS = ["equal", "odd", "jump", "value"] as const;
/** The row equals a record, is unlike the others, moves the numbers far, or has a wrong value. */
export type Doubt = (typeof DOUBTS)[number];

export function doubtOf(code: string): Doubt {
  if (code === "equal_record") return "equal";
  if (code === "number_jump") return "jump";
  return code.startsWith("odd_") ? "odd" : "value";
}

export const listDoubts = ({doubts, warnings = []}: CheckedRow): NodeRemark[] =>
  warnings.filter(({code}) => doubts?.includes(code));

export function findDoubt(row: CheckedRow): Doubt | undefined {
  const kinds = new Set(listDoubts(row).map(({code}) => doubtOf(code)));
  return DOUBTS.find((doubt) => kinds.has(doubt));
}
