// SPDX-License-Identifier: Apache-2.0
// Choosing a day, and the time zone in which it ends.
import {signal} from "@preact/signals";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {DATE_TYPE} from "../registers/types/date";
import {findEntryFault} from "../registers/types/entry_limits";
import {linkTo, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en/audit";
import {Button} from "../ui/basics";
import {Field} from "../ui/field";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";

const ZONES = ["contract", "local", "utc"] as const;
export const chosenZone = signal<(typeof ZONES)[number]>("contract");

/** Returns minutes east of UTC, or nothing if the node shall take those of the contract. */
export function findOffset(day?: string): number | undefined {
  if (chosenZone.value !== "local") return chosenZone.value === "utc" ? 0 : undefined;
  return -Math.round((day ? new Date(`${day}T23:59:59`) : new Date()).getTimezoneOffset()) || 0;
}

export const nameZone = (offset: number): string =>
  offset === 0
    ? "UTC"
    : `UTC${offset < 0 ? "-" : "+"}${new Date(Math.abs(offset) * 60_000).toJSON().slice(11, 16)}`;

export const ZoneField = (): VNode => (
  <Field label={t.audit.zone}>
    {(control) => (
      <select
        {...control}
        value={chosenZone.value}
        onChange={(event) => (chosenZone.value = ZONES[event.currentTarget.selectedIndex])}
      >
        {ZONES.map((zone) => (
          <option value={zone}>{t.audit.zones[zone]}</option>
        ))}
      </select>
    )}
  </Field>
);

/** Returns the typed day as YYYY-MM-DD, or why it is none. */
export function readDay(text: string, label: string): {day?: string; fault: string} {
  const day = String(DATE_TYPE.read(text.trim()));
  const fault =
    DATE_TYPE.findFault(day, label, DATE_TYPE.describeLimits()) ||
    findEntryFault(DATE_TYPE, day, {label});
  return {day: fault ? undefined : day, fault};
}

type DayProps = {label: string; text: string; error?: string; onChange: (text: string) => void};

export const DayField = ({label, text, error, onChange}: DayProps): VNode => (
  <Field label={label} error={error}>
    {(control) => (
      <DATE_TYPE.Input
        control={{...control, "aria-required": false}}
        label={label}
        value={text}
        onChange={onChange}
      />
    )}
  </Field>
);

/** Without `id`, it is the list. */
type Subject = {collection: string; id?: string};

export const linkToDay = (day: string, {collection, id}: Subject): string =>
  linkTo("as-of", day, collection, ...(id === undefined ? [] : [id]));

function DaySheet(subject: Subject): VNode {
  const [text, setText] = useState("");
  const [error, setError] = useState("");
  function show(): boolean {
    const {day, fault} = readDay(text, t.audit.day);
    setError(fault);
    if (day) navigate(linkToDay(day, subject));
    return !!day;
  }
  return (
    <Sheet title={t.audit.asOfTitle} action={t.audit.show} onSubmit={show}>
      <DayField label={t.audit.day} text={text} error={error} onChange={setText} />
      <ZoneField />
    </Sheet>
  );
}

export const AsOfButton = ({label, ...subject}: Subject & {label?: string}): VNode => (
  <Button icon="calendar" onClick={() => showDialog(<DaySheet {...subject} />)}>
    {label ?? t.audit.asOf}
  </Button>
);

/** Returns a date whose fields in UTC are those of this time in the zone. */
export const toZone = (time: number, offset: number): Date => new Date((time + 60 * offset) * 1000);
