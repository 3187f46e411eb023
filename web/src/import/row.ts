// SPDX-License-Identifier: Apache-2.0
import type {Action, RecordName} from "jotchain/types";
import type {Cost} from "./batch";
import type {Difference} from "./comparison";
import type {TableRow} from "./csv";

export type Status = "new" | "corrected" | "unchanged" | "faulty";
/** A sentence about a row, or about one of its cells. */
export type Remark = {text: string; column?: number};
/** `action` is the position of the row in the transaction. */
export type Receipt = {transaction: string; action: number; height?: number};
/** What a row does only if the user allows it. */
export type Risk = "restore" | "revert" | "repeat";

/** What the check has found out about one row, without regard to the other rows. */
export type Finding = {
  /** It has private values in plain. */
  action: Action;
  status: Status;
  fault?: Remark;
  warning?: Remark;
  risk?: Remark & {kind: Risk};
  /** An export shows an erased value as an empty cell.  That is a fault only in a changed row. */
  faultIfChanged?: Remark;
  /** It is the same for rows with the same values. */
  fingerprint?: string;
  record?: RecordName;
  differences?: Difference[];
  /** The row only writes its values to a record that has others.  Repeating it is safe. */
  onlyAssigns?: boolean;
  cost?: Cost;
  earlierReceipt?: Receipt;
};

/** A row of the file, and what becomes of it. */
export type Row = TableRow & {
  finding: Finding;
  status: Status;
  remark?: Remark;
  duplicateOf?: Row;
  isEdited?: boolean;
  isLeftOut?: boolean;
  receipt?: Receipt;
};

export const isChange = ({status}: {status: Status}) => status === "new" || status === "corrected";
export const isUnsaved = (row: Row) => isChange(row) && !row.receipt?.height;
export const recordOf = ({record}: Finding) => record ? `${record.collection}/${record.key}` : "";

export function groupBy<T>(items: T[], keyOf: (item: T) => string) {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(item);
  }
  return groups;
}
