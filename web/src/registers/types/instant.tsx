// SPDX-License-Identifier: Apache-2.0
// Times in the user's time zone.  The ledger has texts in UTC, such as "2027-01-25T13:30:00Z".
import {findFormatMismatch} from "jotchain/formats";
import type {VNode} from "preact";
import {t} from "../../texts";
import "../../texts/en_register";
import {formatInstantIn} from "../../texts/locale_spelling";
import {formatDate, parseDate} from "./date";
import {type InputProps, type ValueType, makeAttributes} from "./value_type";

const isInstant = (text: string): boolean => !findFormatMismatch("instant", text);
export const writeInstant = (time: Date): string => time.toJSON()?.replace(/\.\d+/, "") ?? "";

/** Names the time zone.  `time` counts seconds since 1970. */
export const formatInstant = (time: number): string =>
  new Date(time * 1000).toLocaleString(t.locale, {
    year: "numeric",
    month: "short",
    day: "numeric",
    hour: "2-digit",
    minute: "2-digit",
    second: "2-digit",
    timeZoneName: "longOffset",
  });

/** Returns the user's local time with its offset, such as "2027-01-25 14:30:00 +01:00". */
function writeWithOffset(stored: string): string {
  const minutes = -new Date(stored).getTimezoneOffset();
  const local = writeInstant(new Date(Date.parse(stored) + minutes * 60_000));
  const offset = writeInstant(new Date(Math.abs(minutes) * 60_000)).slice(11, 16);
  return `${local.slice(0, 10)} ${local.slice(11, 19)} ${minutes < 0 ? "-" : "+"}${offset}`;
}

/** Without an offset, it is the user's local time.  Any other text is returned as it is. */
function read(text: string): string {
  const [, day = "", clock = "", seconds = ":00", zone = ""] =
    /^(.+?),?[ T](\d?\d:\d\d)(:\d\d)? ?(Z|[+-]\d\d:\d\d)?$/.exec(text) ?? [];
  const time = `${parseDate(day)}T${clock.padStart(5, "0")}${seconds}`;
  const instant = isInstant(`${time}Z`) && writeInstant(new Date(time + zone));
  // The browser would move a time that the clocks skip in spring.
  return instant && (zone || writeWithOffset(instant).startsWith(time.replace("T", " ")))
    ? instant
    : text;
}

/**
 * An offset would stay when the user changes the month.  So the text has one only for the second
 * occurrence of a local time, in autumn.
 */
function edit(stored: string): string {
  if (!isInstant(stored)) return stored;
  const exact = writeWithOffset(stored);
  return [exact.slice(0, 16), exact.slice(0, 19)].find((text) => read(text) === stored) ?? exact;
}

/** The new spelling shows how the text was understood. */
function Input(props: InputProps): VNode {
  const respell = (stored = read(props.value.trim())): unknown =>
    isInstant(stored) && edit(stored) !== props.value && props.onChange(edit(stored));
  return <input {...makeAttributes(props)} onBlur={() => respell()} />;
}

export const INSTANT_TYPE: ValueType = {
  edit,
  read,
  Input,
  condition: "range",
  cellClass: "whole",
  show: (stored) => formatInstantIn(t.locale, stored),
  describeLimits: () => t.register.instant(`${formatDate("2027-12-31")} 14:30`),
  findFault: (value, label, limits) =>
    isInstant(String(value)) ? "" : t.forms.mustBe(label, limits),
};
