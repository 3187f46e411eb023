// SPDX-License-Identifier: Apache-2.0
// A field for a date.  That of the browser would follow the browser's language, and not the page's.
import type {VNode} from "preact";
import {useRef} from "preact/hooks";
import {t} from "../texts";
import "../texts/en_register";
import {formatDate, isExistingDay, parseDate} from "../texts/spelling";
import {Button} from "../ui/basics";
import type {Control} from "../ui/field";

type DateProps = {control: Control; label: string; value: string; onChange: (text: string) => void};

export function DateInput({control, label, value, onChange}: DateProps): VNode {
  const calendar = useRef<HTMLInputElement>(null);
  const date = parseDate(value.trim());
  const isValid = isExistingDay(date);
  // The month in words shows how the text was understood.
  const respell = (): unknown =>
    isValid && formatDate(date) !== value && onChange(formatDate(date));
  return <div class="date">
    <input {...control} value={value} autocomplete="off" spellcheck={false} onBlur={respell}
      onInput={(event) => onChange(event.currentTarget.value)}/>
    <Button class="quiet" icon="calendar" label={t.register.calendar(label)}
      onClick={() => calendar.current!.showPicker()}/>
    <input ref={calendar} type="date" tabIndex={-1} aria-hidden="true" value={isValid ? date : ""}
      onChange={(event) => onChange(formatDate(event.currentTarget.value))}/>
  </div>;
}
