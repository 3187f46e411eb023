// SPDX-License-Identifier: Apache-2.0
// Controls that choose a record or a wallet.  A schema does not say for certain that a text is such
// a reference, so both also accept any other text.
import {sleep} from "jotchain/time";
import {useState} from "preact/hooks";
import {resolveKey} from "../state/keys";
import {members} from "../state/network";
import {useQuery} from "../state/query";
import {listRecords, readRecord} from "../state/records";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {cleanText, compareTexts} from "../texts/unicode";
import type {Control} from "./field";
import {titleOf} from "./schema";

type PickerProps = {control: Control; value: string; onChange: (value: string) => void};

const TYPING_PAUSE_SECONDS = 0.12;

function useSuggestions(collection: string, text: string) {
  return useQuery([collection], async (signal) => {
    if (!text.trim()) return {rows: []};
    await sleep(TYPING_PAUSE_SECONDS, signal);
    const [key, {records}] = await Promise.all([resolveKey(collection, text, signal),
      listRecords(collection, {q: text, sort: "key", limit: 6, signal})]);
    const stored = await readRecord(collection, key, {signal});
    // The form would not send any other form of the key, so the user must choose that record.
    if (stored && key !== text && key !== cleanText(text)) return {exact: null, rows: [stored]};
    return {exact: stored, rows: stored ? [] : records};
  }, [text]);
}

export function RecordPicker(props: PickerProps & {collection: string}) {
  const {control, value, onChange, collection} = props;
  const {data, isLoading} = useSuggestions(collection, value);
  const [isOpen, setOpen] = useState(false);
  const [position, setPosition] = useState(0);
  const rows = isOpen ? data?.rows ?? [] : [];
  const active = Math.min(position, rows.length - 1);
  const listId = `${control.id}-list`;
  function change(text: string, isTyping: boolean) {
    onChange(text);
    setOpen(isTyping);
    setPosition(0);
  }
  function onKeyDown(event: KeyboardEvent) {
    // Enter must neither send a half-typed name nor choose from the previous search.
    if (event.key === "Enter" && isOpen && isLoading) return event.preventDefault();
    if (!rows.length) return;
    if (event.key === "ArrowDown") setPosition((active + 1) % rows.length);
    else if (event.key === "ArrowUp") setPosition((active || rows.length) - 1);
    else if (event.key === "Enter") change(rows[active].key, false);
    else if (event.key === "Escape") setOpen(false);
    else return;
    event.preventDefault();
  }
  return <div class="picker">
    <input {...control} type="text" role="combobox" value={value} autocomplete="off"
      spellcheck={false} aria-autocomplete="list" aria-expanded={active >= 0} aria-controls={listId}
      aria-activedescendant={active >= 0 ? `${listId}-${active}` : undefined} onKeyDown={onKeyDown}
      onInput={(event) => change(event.currentTarget.value, true)} onBlur={() => setOpen(false)}/>
    <ul id={listId} role="listbox" aria-label={labelOf(collection)} hidden={active < 0}
      onMouseDown={(event) => event.preventDefault()}>
      {rows.map((row, index) => <li id={`${listId}-${index}`} role="option"
        aria-selected={index === active} onClick={() => change(row.key, false)}>
        <bdi>{titleOf(row.value)}</bdi> <small>{row.key}</small>
      </li>)}
    </ul>
    <p class="hint" role="status">
      {!isLoading && !rows.length &&
        (data?.exact === null ? t.forms.unknownKey : titleOf(data?.exact?.value))}
    </p>
  </div>;
}

export function WalletPicker({control, value, onChange}: PickerProps) {
  const OTHER = "other";
  const people = [...members.value.values()].filter(({id, revoked}) => !revoked || id === value)
    .sort((a, b) => compareTexts(a.name, b.name));
  const [isOther, setOther] = useState(!!value && !members.value.has(value));
  function choose(id: string) {
    setOther(id === OTHER);
    onChange(id === OTHER ? "" : id);
  }
  const isAmbiguous = (name: string, index: number) =>
    people[index - 1]?.name === name || people[index + 1]?.name === name;
  return <>
    <select {...control} value={isOther ? OTHER : value}
      onChange={(event) => choose(event.currentTarget.value)}>
      <option value="">{t.forms.choose}</option>
      {people.map(({id, name}, index) =>
        <option value={id}>{isAmbiguous(name, index) ? `${name} (${id})` : name}</option>)}
      <option value={OTHER}>{t.forms.otherId}</option>
    </select>
    {isOther && <input aria-label={t.forms.otherId} value={value} autocomplete="off"
      onInput={(event) => onChange(event.currentTarget.value)}/>}
  </>;
}
