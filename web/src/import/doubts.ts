// SPDX-License-Identifier: Apache-2.0
// The node only warns of a new row that may be no new record.  A key stays public permanently, so
// the page leaves such a row out until the user includes it.
import type {CheckedRow, NodeRemark} from "./preview";

export const DOUBTS = ["equal", "odd"] as const;
/** The row equals a stored record, or does not look like the other rows. */
export type Doubt = (typeof DOUBTS)[number];

export function doubtOf({code}: NodeRemark): Doubt | undefined {
  if (code === "equal_record") return "equal";
  return code.startsWith("odd_") ? "odd" : undefined;
}

export function findDoubt(row: CheckedRow, among: readonly Doubt[]): Doubt | undefined {
  if (row.status !== "new" && row.fault?.code !== "no_number") return undefined;
  return among.find((doubt) => row.warnings?.some((one) => doubtOf(one) === doubt));
}
