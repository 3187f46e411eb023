// SPDX-License-Identifier: Apache-2.0
import type {GroupTotals} from "jotchain/types";

/** `spoiled` leaves out the choices that were never delivered. */
export type Count = {counts: number[]; spoiled: number; undelivered: number};

/**
 * `groups` has the ballots by their choice, and `marks` the letter of each option.  Returns nothing
 * unless the groups have all ballots that were cast.
 */
export function addUpBallots(
  groups: Pick<GroupTotals, "value" | "count" | "lacking">[],
  marks: unknown[],
  cast: number,
): Count | undefined {
  const addUp = (numbers: number[]): number => numbers.reduce((sum, one) => sum + one, 0);
  if (addUp(groups.map(({count}) => count)) !== cast) return undefined;
  const counts = marks.map((mark) => groups.find(({value}) => value === mark)?.count ?? 0);
  const undelivered = addUp(groups.map(({lacking = 0}) => lacking));
  return {counts, spoiled: cast - addUp(counts) - undelivered, undelivered};
}
