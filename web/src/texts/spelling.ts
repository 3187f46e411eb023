// SPDX-License-Identifier: Apache-2.0
// Dates and decimals as people write them.  The ledger has "2027-01-25" and "1234.50".
import {t} from ".";
import {findSign, formatDateIn, formatDecimalIn, looksLikeDate} from "./locale_spelling";

export {isExistingDay, looksLikeDate} from "./locale_spelling";

const DIGITS_MAX = 18;

export const formatDate = (date: string): string => formatDateIn(t.locale, date);

function findMonth(word: string): string {
  const names = Array.from({length: 12}, (_, month) =>
    new Date(2000, month).toLocaleDateString(t.locale, {month: "long"}).toLowerCase());
  const index = names.findIndex((name) => word.length > 2 && name.startsWith(word.toLowerCase()));
  return index < 0 ? word : String(index + 1);
}

/** Returns "dmy", "mdy" or "ymd", or nothing for a locale that is not valid. */
function findDateOrder(locale: string): string | undefined {
  try {
    return new Intl.DateTimeFormat(locale).formatToParts().filter(({type}) => type !== "literal")
      .map(({type}) => type[0]).join("");
  } catch {
    return undefined;
  }
}

/** Says whether the first of two numbers is the month.  It is undefined if that is not known. */
function isMonthFirst(text: string, first: number, second: number): boolean | undefined {
  // A page that writes dates with dots must read them back, whatever the browser does.
  const isOwnForm = text.includes(".") && formatDate("2027-12-31").includes(".");
  const order = findDateOrder(isOwnForm ? t.locale : navigator.language);
  if (order === "mdy" || order === "dmy") return order === "mdy";
  return first > 12 || first === second ? false : second > 12 || undefined;
}

/**
 * Reads year-month-day, or day and month before the year.  The browser's locale gives the order of
 * these two if both are numbers.  Any other text is returned as it is.
 */
export function parseDate(text: string): string {
  const parts = text.split(/[\s.,/-]+/);
  if (parts.length !== 3) return text;
  const hasYearFirst = /^\d{4}$/.test(parts[0]);
  const [year, first, second] = hasYearFirst ? parts : [parts[2], parts[0], parts[1]];
  const hasMonthFirst = hasYearFirst || isNaN(Number(first)) ||
    (!isNaN(Number(second)) && isMonthFirst(text, Number(first), Number(second)));
  const [month, day] = hasMonthFirst ? [first, second] : [second, first];
  const date = [year, findMonth(month).padStart(2, "0"), day.padStart(2, "0")].join("-");
  return hasMonthFirst !== undefined && looksLikeDate(date) ? date : text;
}

export const formatDecimal = (decimal: string, useGrouping = true): string =>
  formatDecimalIn(t.locale, decimal, useGrouping);

/** Thousands may be marked only before decimals: "1.500" could be meant in another language. */
export function parseDecimal(text: string, decimals: number): string | undefined {
  const [mark, group] = [findSign(t.locale, "decimal"), findSign(t.locale, "group")];
  const pattern = `^([-+]?)(\\d*|\\d{1,3}(?:[${group}]\\d{3})+(?=[${mark}]))(?:[${mark}](\\d+))?$`;
  const [, sign, whole = "", written = ""] = new RegExp(pattern).exec(text) ?? [];
  const fraction = written.replace(/0+$/, "").padEnd(decimals, "0");
  const digits = String(BigInt(whole.replaceAll(group, "")));
  const isValid = (whole || written) && fraction.length === decimals &&
    String(BigInt(digits + fraction)).length <= DIGITS_MAX;
  if (!isValid) return;
  return `${sign === "-" && BigInt(digits + fraction) > 0 ? "-" : ""}${digits}.${fraction}`;
}
