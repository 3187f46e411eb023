// SPDX-License-Identifier: Apache-2.0
// Finds the records to which a button has already added its rows in the present period, so that a
// second press bills nobody again.
import {isSealed} from "jotchain/disclosures";
import {isSame} from "../records/differences";
import {readMatches} from "../records/matches";
import {memberOf, textOf} from "../state/descriptions";
import {divideForFilters} from "../state/filter_batches";
import {findFunction} from "../state/network";
import {VALUES_ONLY} from "../state/records";
import {writeToday} from "../texts/format";
import {type DatedRow, findNoon} from "./last_rows";
import type {Addition, Period} from "./steps";
import {RUNS, type UsableButton} from "./store";

/** The next run can be earlier in its period than the last one was, so three quarters count. */
const RECENT_DAYS: Record<Period, number> = {day: 0.5, month: 22.5, year: 274};
const CONSTANT = /^("([^"\\]|\\.)*"|-?[\d.]+|true|false)$/;

type Candidate = {key: string; added: Map<string, unknown>[]};

/** Returns the time of the last noted run for each record. */
async function readNotedRuns(
  button: string,
  keys: string[],
  signal: AbortSignal,
): Promise<Map<string, number>> {
  const runs = new Map<string, number>();
  for (const part of findFunction(RUNS.action) ? divideForFilters(keys) : []) {
    const options = {...VALUES_ONLY, where: {button, subject_key: {in: part}}, sort: "key", signal};
    // oxlint-disable-next-line no-await-in-loop -- many requests at once would be refused
    for (const {value} of await readMatches(RUNS.collection, options))
      runs.set(textOf(memberOf(value, "subject_key")), findNoon(textOf(memberOf(value, "day"))));
  }
  return runs;
}

/** Returns the time of the newest row that the addition may have made, or -Infinity. */
function findLikeRow({set}: Addition, cells: Map<string, unknown>, rows: DatedRow[] = []): number {
  const constants = set.filter(({formula}) => CONSTANT.test(formula.trim()));
  const isLike = ({row}: DatedRow): boolean =>
    constants.every(({column}) => {
      const value = memberOf(row.value, column);
      return isSealed(value) || isSame(value, cells.get(column));
    });
  return Math.max(...rows.filter(isLike).map(({time}) => time));
}

/**
 * Returns the time of each recent run by the key of its record.  Where no run is noted, a linked row
 * with the constant values of the button counts as one.  `linked` has the rows of each addition.
 */
export async function findRecentRuns(
  {id, steps}: UsableButton,
  candidates: Candidate[],
  linked: Map<string, DatedRow[]>[],
  signal: AbortSignal,
): Promise<Map<string, number>> {
  if (steps.add.length === 0) return new Map();
  const noted = await readNotedRuns(
    id,
    candidates.map(({key}) => key),
    signal,
  );
  const since = findNoon(writeToday()) - RECENT_DAYS[steps.every ?? "year"] * 86_400;
  const findLastRun = ({key, added}: Candidate): number =>
    noted.get(key) ??
    Math.min(...steps.add.map((one, at) => findLikeRow(one, added[at], linked[at].get(key))));
  return new Map(
    candidates
      .map((one): [string, number] => [one.key, findLastRun(one)])
      .filter(([, time]) => time > since),
  );
}
