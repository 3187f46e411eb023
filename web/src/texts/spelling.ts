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

/** Reads year-month-day, or day, month and year.  Any other text is returned as it is. */
export function parseDate(text: string): string {
  const parts = text.split(/[\s./-]+/);
  const [year, month = "", day = ""] = parts[0].length === 4 ? parts : parts.toReversed();
  const date = [year, findMonth(month).padStart(2, "0"), day.padStart(2, "0")].join("-");
  return parts.length === 3 && looksLikeDate(date) ? date : text;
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
