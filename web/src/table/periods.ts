// SPDX-License-Identifier: Apache-2.0
// The months and years of times in the zone of their register or of the reader.  The node groups
// with one offset from UTC, but summer time gives a zone several.  So each period is taken from the
// answer for its own offset.
import type {GroupTotals} from "jotchain/types";
import {findInstant} from "../registers/time_zone";

const MINUTE_MS = 60_000;

/** Returns the midnights in UTC at which a period such as 2027 or 2027-03 begins and ends. */
export function findMidnights(period: string): Date[] {
  const begin = new Date(`${period}-01-01`.slice(0, 10));
  const end = new Date(begin);
  end.setUTCMonth(end.getUTCMonth() + (period.includes("-") ? 1 : 12));
  return [begin, end];
}

/** Returns the minutes by which this day begins earlier in the zone than in UTC. */
export function findOffsetOn(midnight: Date, zone?: string): number {
  const local = findInstant(midnight.getTime(), zone);
  const minutes = (midnight.getTime() - local) / MINUTE_MS || 0;
  // The solar times of past centuries become offsets that zones have today.
  return Math.max(-12 * 60, Math.min(14 * 60, Math.round(minutes / 15) * 15)) || 0;
}

const listPeriods = (groups: GroupTotals[]): string[] =>
  groups.flatMap(({value}) => (value === null ? [] : String(value)));

const countBefore = (groups: GroupTotals[], period: string): number =>
  groups
    .filter(({value}) => value !== null && String(value) < period)
    .reduce((sum, {count}) => sum + count, 0);

export type PeriodReader = {
  readAll: (offset: number) => Promise<GroupTotals[]>;
  readOne: (period: string) => Promise<GroupTotals>;
};

/** `groups` is the node's answer for `offset`. */
export async function regroupLocally(
  groups: GroupTotals[],
  offset: number,
  {readAll, readOne}: PeriodReader,
  zone?: string,
): Promise<GroupTotals[]> {
  const listOffsets = (period: string): number[] =>
    findMidnights(period).map((midnight) => findOffsetOn(midnight, zone));
  const answers = new Map([[offset, groups]]);
  // This loop also visits the answers that it adds.
  for (const answer of answers.values()) {
    const missing = [...new Set(listPeriods(answer).flatMap(listOffsets))].filter(
      (one) => !answers.has(one),
    );
    // oxlint-disable-next-line no-await-in-loop -- an answer can have periods with further offsets
    await Promise.all(missing.map(async (one) => answers.set(one, await readAll(one))));
  }
  const periods = [...new Set([...answers.values()].flatMap(listPeriods))].sort();
  const found = await Promise.all(
    periods.map(async (period) => {
      const [atBegin, atEnd] = listOffsets(period).map((one) => answers.get(one)!);
      // A change of the clocks matters only if a record is between the two beginnings.
      return countBefore(atBegin, period) === countBefore(atEnd, period)
        ? atEnd.filter(({value}) => value === period)
        : [await readOne(period)];
    }),
  );
  return [
    ...found.flat().filter(({count}) => count > 0),
    ...groups.filter(({value}) => value === null),
  ];
}
