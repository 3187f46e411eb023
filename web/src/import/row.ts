// SPDX-License-Identifier: Apache-2.0
import type {Receipt} from "../bulk/sender";
import type {Doubt} from "./doubts";
import type {CheckedRow, Status} from "./preview";

/** A sentence about a row, or about one of its cells. */
export type Remark = {text: string; column?: number};
/** What a row does only if the user allows it. */
export type Risk = "restore" | "revert" | "repeat" | "unnumbered";

/** What the node and the journal say about a row. */
export type Finding = CheckedRow & {
  /** Only rows that the journal may know or gets have one. */
  fingerprint?: string;
  earlierReceipt?: Receipt;
};

/** A row of the file, and what becomes of it. */
export type Row = {
  number: number;
  cells: string[];
  /** A row that is left out keeps the finding that it had before. */
  finding: Finding;
  status: Status;
  remark?: Remark;
  risk?: Risk;
  isEdited?: boolean;
  doubt?: Doubt;
  isLeftOut?: boolean;
  /** The user has chosen `isLeftOut`.  Until then it follows `doubt`. */
  isDecided?: boolean;
  receipt?: Receipt;
};

export const isChange = ({status}: {status: Status}) => status === "new" || status === "corrected";
export const isUnsaved = (row: Row) => isChange(row) && !row.receipt?.height;
export const asText = (value: unknown) =>
  typeof value === "string" ? value : JSON.stringify(value) ?? "";
