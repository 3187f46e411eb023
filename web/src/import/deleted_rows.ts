// SPDX-License-Identifier: Apache-2.0
// Only its receipt says which record a row without a running number has made.  The node does not
// know the journal of the page, so it cannot tell that this record was deleted.
import {findTransaction} from "../bulk/transactions";
import {memberOf} from "../state/descriptions";
import {VALUES_ONLY, readRecords} from "../state/records";
import type {Finding} from "./row";

/** Returns the rows that an earlier import has saved, and whose records are gone. */
export async function findDeletedRows(table: string, findings: Finding[]): Promise<Finding[]> {
  const saved = findings.filter(({earlierReceipt, record}) => earlierReceipt && !record);
  const keys = new Map<Finding, string>();
  for (const [id, rows] of Map.groupBy(saved, (row) => row.earlierReceipt!.transaction)) {
    // oxlint-disable-next-line no-await-in-loop -- a browser has only six connections to a node
    const events = (await findTransaction(id))?.receipt?.events ?? [];
    for (const row of rows) {
      const event = events.findLast(({action}) => action === row.earlierReceipt!.action);
      const key = memberOf(event?.data, "key");
      if (typeof key === "string" || typeof key === "number") keys.set(row, String(key));
    }
  }
  const present = await readRecords(table, [...keys.values()], {...VALUES_ONLY, private: false});
  return [...keys].flatMap(([row, key]) => (present.has(key) ? [] : row));
}
