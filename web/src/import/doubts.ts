// SPDX-License-Identifier: Apache-2.0
// The node only warns of a new row that may be no new record.  A key stays public permanently, so
// the page leaves such a row out until the user includes it.
import type {CheckedRow, NodeRemark} from "./preview";

export const DOUBTS = ["equal", "odd", "jump"] as const;
/** The row equals a stored record, is unlike the other rows, or would move the numbers far. */
export type Doubt = (typeof DOUBTS)[number];

export function doubtOf({code}: NodeRemark): Doubt | undefined {
  if (code === "equal_record") return "equal";
  if (code === "number_jump") return "jump";
  return code.startsWith("odd_") ? "odd" : undefined;
}

export function findDoubt(row: CheckedRow, among: readonly Doubt[]): Doubt | undefined {
  const isNew = row.status === "new" || row.fault?.code === "no_number";
  return among
    .filter((doubt) => isNew || (doubt === "jump" && row.status === "corrected"))
    .find((doubt) => row.warnings?.some((one) => doubtOf(one) === doubt));
}
