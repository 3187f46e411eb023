// SPDX-License-Identifier: Apache-2.0
// The zone in which people type and read the times of a register.  If its contract names none,
// `zone` is undefined, and that of the user applies.
import {keepByKey} from "../texts/locale_spelling";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/** Returns null if the browser does not know the zone. */
const findOffsetFormat = keepByKey((timeZone: string) => {
  try {
    return new Intl.DateTimeFormat("en-US", {timeZone, timeZoneName: "longOffset"});
  } catch {
    return null;
  }
});

export const findOwnZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Returns the zone that a contract names, if the browser knows it. */
export const readTimeZone = (name = ""): string | undefined =>
  (name === "UTC" || name.includes("/")) && findOffsetFormat(name) ? name : undefined;

/** Returns the whole minutes by which the zone is ahead of UTC.  Times count milliseconds. */
export function findOffset(time: number, zone?: string): number {
  const date = new Date(time);
  if (!zone || isNaN(date.getTime())) return -date.getTimezoneOffset();
  const [, sign = "+", hours = 0, minutes = 0] =
    /GMT(\D)(\d+):(\d+)/.exec(findOffsetFormat(zone)!.format(date)) ?? [];
  return (sign === "+" ? 1 : -1) * (60 * Number(hours) + Number(minutes));
}

/**
 * Returns when the clocks of the zone show what those of UTC show at `local`.  If they do so twice,
 * it is the earlier time.  If they skip it, it is a time after the gap.
 */
export function findInstant(local: number, zone?: string): number {
  if (!zone) return Date.parse(new Date(local).toJSON()?.replace("Z", ""));
  const offsetAt = (time: number): number => findOffset(time, zone) * MINUTE_MS;
  const times = [local - DAY_MS, local + DAY_MS].map((near) => local - offsetAt(near));
  return times.find((time) => time + offsetAt(time) === local) ?? times[0];
}
