// SPDX-License-Identifier: Apache-2.0
// Numbers, times and names in the chosen language.  Times are seconds since 1970.
import {signal} from "@preact/signals";
import {t} from ".";

export {fold} from "./unicode";

export const formatNumber = (number: number) => number.toLocaleString(t.locale);
export const formatDay = (time: number) =>
  new Date(time * 1000).toLocaleDateString(t.locale, {dateStyle: "long"});
export const formatClock = (time: number) =>
  new Date(time * 1000).toLocaleTimeString(t.locale, {timeStyle: "short"});
/** Leaves out the day if it is today. */
export const formatTime = (time: number) => formatDay(time) === formatDay(Date.now() / 1000)
  ? formatClock(time) : `${formatDay(time)}, ${formatClock(time)}`;
export const formatList = (items: string[], type: "conjunction" | "disjunction" = "conjunction") =>
  new Intl.ListFormat(t.locale, {type}).format(items);

export const escapeCharacter = (one: string) => `\\u{${one.codePointAt(0)!.toString(16)}}`;
const DIRECTIONS = /[\u202a-\u202e\u2066-\u2069]/g;
/** Writes out the characters that change the order of the others. */
export const showDirections = (text: string) => text.replace(DIRECTIONS, escapeCharacter);
export const withoutDirections = (text: string) => text.replace(DIRECTIONS, "");

export const capitalise = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
/** The labels of the contracts, in the chosen language. */
export const givenLabels = signal(new Map<string, string>());
export const inWords = (name: string) => Object.hasOwn(t.labels, name) ? t.labels[name]
  : capitalise(name.replaceAll("_", " ").replace(/^(staff|organisation|contract)\./, "$1: "));
/** Unlike `inWords`, it keeps the role `admin_` apart from `admin`. */
export const spellRole = (role: string): string => role.replace(/(?<=[^_])_(?=[^_])/g, " ");
/** The label for the name of a function, collection or member: "Room bookings". */
export const labelOf = (name: string) => givenLabels.value.get(name) ?? inWords(name);
export const labelOfView = (name: string) => givenLabels.value.get(`view:${name}`) ?? name;
/** Continues a sentence that begins with a person.  Is undefined for the action of a register. */
export function describeProtocolAction(action: string): string | undefined {
  const did: Record<string, string> = {...t.home.did, ...t.staff.did};
  return Object.hasOwn(did, action) ? did[action] : undefined;
}
export const asSentence = (text: string) => capitalise(text).replace(/[^.!?]$/, "$&.");

/** Returns the day as YYYY-MM-DD.  The offset counts minutes east of UTC. */
export const writeToday = (offset = -new Date().getTimezoneOffset()): string =>
  new Date(Date.now() + offset * 60_000).toISOString().slice(0, 10);
