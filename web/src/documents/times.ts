// SPDX-License-Identifier: Apache-2.0
// A time in a document, whose day has the same style as the dates beside it.
import {isExistingDay} from "../texts/locale_spelling";

/** Without a zone of the register, it is the time of the user, and names its offset. */
export function writeTime(locale: string, instant: string, timeZone?: string): string {
  const time = new Date(instant);
  if (!isExistingDay(instant.slice(0, 10)) || isNaN(time.getTime())) return instant;
  const timeStyle = instant.endsWith(":00Z") ? "short" : "medium";
  const text = time.toLocaleString(locale, {dateStyle: "medium", timeStyle, timeZone});
  if (timeZone) return text;
  const parts = new Intl.DateTimeFormat(locale, {timeZoneName: "shortOffset"}).formatToParts(time);
  return `${text} ${parts.find(({type}) => type === "timeZoneName")!.value}`;
}
