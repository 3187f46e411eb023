// SPDX-License-Identifier: Apache-2.0
// The pattern and the duplicates among the values of a column that becomes unique.
import type {DesignSeries} from "jotchain/api";
import {memberOf, textOf} from "../state/descriptions";
import {me} from "../state/network";
import type {Cell} from "./conversion/conversion_survey";
import {checkCells} from "./requests";

export type SeriesFindings = {
  /** It is missing if the values have no common pattern. */
  series?: DesignSeries;
  /** The keys of the records whose text another record has too. */
  duplicates: Set<string>;
};

/** Each organisation has its own numbers.  The series is that of the user's one, if it has any. */
export async function findSeries(
  member: string,
  cells: Cell[],
  signal: AbortSignal,
): Promise<SeriesFindings> {
  const found: SeriesFindings = {duplicates: new Set()};
  const filled = cells.filter(({text}) => text.trim());
  for (const [owner, own] of Map.groupBy(filled, ({value}) => textOf(memberOf(value, "owner")))) {
    // oxlint-disable-next-line no-await-in-loop -- a wallet has one request at a time
    const {series, remarks} = await checkCells(
      {member, schema: {type: "string"}, series: true, cells: own.map(({text}) => text)},
      signal,
    );
    if (!found.series || owner === me.value?.organisation) found.series = series;
    for (const {index, remark} of remarks)
      if (remark.code === "duplicate") found.duplicates.add(own[index].key);
  }
  return found;
}
