// SPDX-License-Identifier: Apache-2.0
// Times in the zone of their register, or else in that of the user.  The ledger has texts in UTC,
// such as "2027-01-25T13:30:00Z".
import {findFormatMismatch} from "jotchain/formats";
import type {VNode} from "preact";
import {t} from "../../texts";
import "../../texts/en/import";
import "../../texts/en/register";
import {formatInstantIn, keepByKey} from "../../texts/locale_spelling";
import {findInstant, findOffset} from "../time_zone";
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

/** Returns the local time with its offset, such as "2027-01-25 14:30:00 +01:00". */
function writeWithOffset(stored: string, zone?: string): string {
  const minutes = findOffset(Date.parse(stored), zone);
  const local = writeInstant(new Date(Date.parse(stored) + minutes * 60_000));
  const offset = writeInstant(new Date(Math.abs(minutes) * 60_000)).slice(11, 16);
  return `${local.slice(0, 10)} ${local.slice(11, 19)} ${minutes < 0 ? "-" : "+"}${offset}`;
}

/** Without an offset, it is a local time.  `instant` is empty if the text is no time. */
function parse(text: string, zone?: string): {instant: string; isSkipped: boolean} {
  const [, day = "", clock = "", seconds = ":00", offset = ""] =
    /^(.+?),?[ T](\d?\d:\d\d)(:\d\d)? ?(Z|[+-]\d\d:\d\d)?$/.exec(text) ?? [];
  const time = `${parseDate(day)}T${clock.padStart(5, "0")}${seconds}`;
  const instant = isInstant(`${time}Z`)
    ? writeInstant(new Date(offset ? time + offset : findInstant(Date.parse(`${time}Z`), zone)))
    : "";
  // A time that the clocks skip in spring has moved.
  const isSkipped =
    !!instant && !offset && !writeWithOffset(instant, zone).startsWith(time.replace("T", " "));
  return {instant, isSkipped};
}

/** Returns a text as it is, unless it names a time that exists. */
function read(text: string, zone?: string): string {
  const {instant, isSkipped} = parse(text, zone);
  return instant && !isSkipped ? instant : text;
}

/**
 * An offset would stay when the user changes the month.  So the text has one only for the second
 * occurrence of a local time, in autumn.
 */
function edit(stored: string, zone?: string): string {
  if (!isInstant(stored)) return stored;
  const exact = writeWithOffset(stored, zone);
  const texts = [exact.slice(0, 16), exact.slice(0, 19)];
  return texts.find((text) => read(text, zone) === stored) ?? exact;
}

function makeInstantType(zone?: string): ValueType {
  /** The new spelling shows how the text was understood. */
  function Input(props: InputProps): VNode {
    function respell(): void {
      const stored = read(props.value.trim(), zone);
      if (isInstant(stored) && edit(stored, zone) !== props.value)
        props.onChange(edit(stored, zone));
    }
    return <input {...makeAttributes(props)} onBlur={respell} />;
  }
  return {
    hasYear: true,
    edit: (stored) => edit(stored, zone),
    read: (text) => read(text, zone),
    Input,
    condition: "range",
    cellClass: "whole",
    show: (stored) => formatInstantIn(t.locale, stored, zone),
    describeLimits: () =>
      t.register.instant(`${formatDate("2027-12-31")} 14:30`) + (zone ? ` (${zone})` : ""),
    findFault(value, label, limits) {
      if (isInstant(String(value))) return "";
      return parse(String(value), zone).isSkipped
        ? t.import.remarks.skipped_time({label})
        : t.forms.mustBe(label, limits);
    },
  };
}

/** A field would lose the focus if its component were made again. */
export const findInstantType: (zone?: string) => ValueType = keepByKey(makeInstantType);
