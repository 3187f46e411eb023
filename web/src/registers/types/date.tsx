// SPDX-License-Identifier: Apache-2.0
// Dates as people write them.  The ledger has texts such as "2027-01-25".
import type {VNode} from "preact";
import {useRef} from "preact/hooks";
import {t} from "../../texts";
import "../../texts/en/register";
import {formatDateIn, isExistingDay, looksLikeDate} from "../../texts/locale_spelling";
import {Button} from "../../ui/basics";
import {FIRST_TYPED_DAY} from "./entry_limits";
import {type InputProps, type ValueType, makeAttributes} from "./value_type";

export const formatDate = (date: string): string => formatDateIn(t.locale, date);

function findMonth(word: string): string {
  const names = Array.from({length: 12}, (_, month) =>
    new Date(2000, month).toLocaleDateString(t.locale, {month: "long"}).toLowerCase(),
  );
  const index = names.findIndex((name) => word.length > 2 && name.startsWith(word.toLowerCase()));
  return index < 0 ? word : String(index + 1);
}

/** Returns "dmy", "mdy" or "ymd", or nothing for a locale that is not valid. */
function findDateOrder(locale: string): string | undefined {
  try {
    return new Intl.DateTimeFormat(locale)
      .formatToParts()
      .filter(({type}) => type !== "literal")
      .map(({type}) => type[0])
      .join("");
  } catch {
    return undefined;
  }
}

/** Says whether the first of two numbers is the month.  It is undefined if that is not known. */
function isMonthFirst(text: string, first: number, second: number): boolean | undefined {
  if (text.includes(".")) return false; // No country that writes dots puts the month first.
  const order = findDateOrder(navigator.language);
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
  const hasMonthFirst =
    hasYearFirst ||
    isNaN(Number(first)) ||
    (!isNaN(Number(second)) && isMonthFirst(text, Number(first), Number(second)));
  const [month, day] = hasMonthFirst ? [first, second] : [second, first];
  const date = [year, findMonth(month).padStart(2, "0"), day.padStart(2, "0")].join("-");
  return hasMonthFirst !== undefined && looksLikeDate(date) ? date : text;
}

/** The browser's own field would follow the browser's language, and not that of the page. */
function DateInput({control, label, value, onChange}: InputProps): VNode {
  const calendar = useRef<HTMLInputElement>(null);
  const date = parseDate(value.trim());
  const isValid = isExistingDay(date);
  // The month in words shows how the text was understood.
  const respell = (): unknown =>
    isValid && formatDate(date) !== value && onChange(formatDate(date));
  return (
    <div class="date">
      <input
        {...control}
        value={value}
        autocomplete="off"
        spellcheck={false}
        onBlur={respell}
        onInput={(event) => onChange(event.currentTarget.value)}
      />
      <Button
        class="quiet"
        icon="calendar"
        label={t.register.calendar(label)}
        onClick={() => calendar.current!.showPicker()}
      />
      <input
        ref={calendar}
        type="date"
        min={FIRST_TYPED_DAY}
        tabIndex={-1}
        aria-hidden="true"
        value={isValid ? date : ""}
        onChange={(event) => onChange(formatDate(event.currentTarget.value))}
      />
    </div>
  );
}

function findFault(value: unknown, label: string, limits: string): string {
  if (!looksLikeDate(String(value))) return t.forms.mustBe(label, limits);
  return isExistingDay(String(value)) ? "" : t.forms.noSuchDay(label);
}

export const DATE_TYPE: ValueType = {
  hasYear: true,
  show: formatDate,
  edit: formatDate,
  read: parseDate,
  findFault,
  Input: DateInput,
  describeLimits: () => t.register.date(formatDate("2027-12-31")),
  condition: "range",
  cellClass: "whole",
};

/** A date that is not declared is a text to the contract, so it keeps its stored spelling. */
export const PRESUMED_DATE_TYPE: ValueType = {
  hasYear: true,
  read: (text) => text,
  findFault,
  describeLimits: () => t.forms.date,
  Input: (props) => <input {...makeAttributes(props)} />,
  condition: "range",
};
