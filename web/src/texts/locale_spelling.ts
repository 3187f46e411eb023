// SPDX-License-Identifier: Apache-2.0
// Dates and decimals in a given locale.  The check page cannot import the texts.
const STORED_DATE = /^\d{4}-\d\d-\d\d$/;

export const looksLikeDate = (text: string): boolean => STORED_DATE.test(text);
export const isExistingDay = (date: string): boolean =>
  looksLikeDate(date) && date >= "0001" && !!new Date(date).toJSON()?.startsWith(date);

/** Making a format takes far longer than using it, and a table has hundreds of cells. */
export function keepByKey<K, T>(make: (key: K) => T): (key: K) => T {
  const kept = new Map<K, T>();
  return (key) => kept.get(key) ?? kept.set(key, make(key)).get(key)!;
}

const dayFormat = keepByKey(
  (locale: string) => new Intl.DateTimeFormat(locale, {dateStyle: "medium", timeZone: "UTC"}),
);
const numberFormat = keepByKey((locale: string) => new Intl.NumberFormat(locale));

/** A year before 1000 keeps its zeros, so that `parseDate` can read every result. */
export const formatDateIn = (locale: string, date: string): string =>
  !isExistingDay(date) || date < "1000" ? date : dayFormat(locale).format(new Date(date));

export const findSign = (locale: string, type: "decimal" | "group"): string =>
  numberFormat(locale)
    .formatToParts(12_345.6)
    .find((part) => part.type === type)!.value;

/** Keeps all digits, which a floating-point number would not. */
export function formatDecimalIn(locale: string, decimal: string, useGrouping = true): string {
  const [, sign, whole, fraction] = /^(-?)(\d+)\.(\d+)$/.exec(decimal) ?? [];
  return whole === undefined
    ? decimal
    : sign +
        (useGrouping ? numberFormat(locale).format(BigInt(whole)) : BigInt(whole)) +
        findSign(locale, "decimal") +
        fraction;
}

/** Names the offset of the time zone, which is the user's by default.  Leaves out 0 seconds. */
export function formatInstantIn(locale: string, instant: string, timeZone?: string): string {
  if (!isExistingDay(instant.slice(0, 10)) || isNaN(Date.parse(instant))) return instant;
  return new Date(instant).toLocaleString(locale, {
    year: "numeric",
    month: "short",
    day: "numeric",
    hour: "2-digit",
    minute: "2-digit",
    second: instant.endsWith(":00Z") ? undefined : "2-digit",
    timeZone,
    timeZoneName: timeZone === "UTC" ? "short" : "shortOffset",
  });
}
