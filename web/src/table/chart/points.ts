// SPDX-License-Identifier: Apache-2.0
// What a chart shows for the groups of a list.
import type {GroupTotals, MemberTotals} from "jotchain/types";
import type {TotalKind} from "../../state/list_views";

export const POINTS_MAX = 240;

/** A total of a member.  Without one, a chart shows the number of records. */
export type Measure = {name: string; kind: TotalKind};
/** `value` is that of the group.  `amount` is null if it is not known. */
export type Point = {value: GroupTotals["value"]; amount: number | null; isIncomplete: boolean};

/** If all values are left out, their sum is not 0, but unknown. */
export const isKnown = (totals: MemberTotals, kind: TotalKind): boolean =>
  totals[kind] !== undefined &&
  (totals.count > 0 || !(totals.lacking || totals.missing || totals.erased));

/** Counts the records whose group is erased, and the erased values of the measure. */
export function countErased(
  groups: GroupTotals[],
  measure?: Measure,
): {records: number; values: number} {
  const add = (all: {erased?: number}[]): number =>
    all.reduce((sum, {erased = 0}) => sum + erased, 0);
  return {
    records: add(groups),
    values: measure ? add(groups.map(({members}) => members[measure.name])) : 0,
  };
}

function measureGroup({value, count, members}: GroupTotals, measure?: Measure): Point {
  if (!measure) return {value, amount: count, isIncomplete: false};
  const totals = members[measure.name];
  const isIncomplete = !!(totals.lacking || totals.missing);
  const amount = isKnown(totals, measure.kind) ? Number(totals[measure.kind]) : null;
  return {value, amount, isIncomplete};
}

/** Takes a year such as 2027, or a month such as 2027-03. */
function findNextPeriod(period: string): string {
  const [year, month = 12] = period.split("-").map(Number);
  const parts = [
    String(year + Math.floor(month / 12)).padStart(4, "0"),
    String((month % 12) + 1).padStart(2, "0"),
  ];
  return parts.join("-").slice(0, period.length);
}

/** An axis of time also gets the periods without records.  Returns nothing beyond `POINTS_MAX`. */
export function listPoints(
  groups: GroupTotals[],
  hasPeriods: boolean,
  measure?: Measure,
): Point[] | undefined {
  const amountOfNone = !measure || ["sum", "count"].includes(measure.kind) ? 0 : null;
  const points: Point[] = [];
  for (const group of groups) {
    while (hasPeriods && group.value !== null && points.length > 0 && points.length < POINTS_MAX) {
      const value = findNextPeriod(String(points.at(-1)!.value));
      if (value >= String(group.value)) break;
      points.push({value, amount: amountOfNone, isIncomplete: false});
    }
    points.push(measureGroup(group, measure));
  }
  // A record whose group is unknown could belong to any of them.
  if (groups.some(({lacking, missing}) => lacking || missing))
    for (const point of points) point.isIncomplete = true;
  return points.length > POINTS_MAX ? undefined : points;
}
