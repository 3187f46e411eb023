// SPDX-License-Identifier: Apache-2.0
// Controls that choose a record or a wallet.  Only the type `ref` says for certain that a text is
// such a reference, so both also accept any other text.
import {sleep} from "jotchain/time";
import type {Row} from "jotchain/types";
import {useState} from "preact/hooks";
import {describeLinks, searchRecords} from "../registers/linked_search";
import {isNodeWallet} from "../registers/people";
import {findTitles, ignoreUnknown, showKeyBeside} from "../registers/titles";
import {resolveKey} from "../state/keys";
import {members, status} from "../state/network";
import {useQuery} from "../state/query";
import {readRecord} from "../state/records";
import {t} from "../texts";
import "../texts/en/forms";
import {labelOf} from "../texts/format";
import {cleanText, compareTexts} from "../texts/unicode";
import type {Control} from "../ui/field";
import {isComposing} from "../ui/keyboard";
import {NotSearched} from "../widgets/values";
import {type Option, findTypedOption} from "./options";

type PickerProps = {control: Control; value: string; onChange: (value: string) => void};
/** `links` has the titles of the records that it refers to. */
type Suggestion = Option & {links: string};
/** `exact` is the record whose key is the text.  It is null if there is none. */
type Suggestions = {exact?: Suggestion | null; rows: Suggestion[]; undecided?: number};

const TYPING_PAUSE_SECONDS = 0.12;

function useSuggestions(collection: string, text: string, listsAll: boolean) {
  return useQuery([collection], async (signal): Promise<Suggestions> => {
    async function addTitles(rows: Row<unknown>[]): Promise<Suggestion[]> {
      const titles = await findTitles(collection, rows, signal);
      const links = await describeLinks(collection, rows, titles, signal);
      return rows.map(({key}, at) => ({key, title: titles[at], links: links[at]}));
    }
    const search = async (q?: string) =>
      await searchRecords(collection, {q, limit: 6, signal}).catch(ignoreUnknown) ??
        {rows: [], undecided: 0};
    if (!text.trim()) return {rows: listsAll ? await addTitles((await search()).rows) : []};
    await sleep(TYPING_PAUSE_SECONDS, signal);
    const [key, found] = await Promise.all([resolveKey(collection, text, signal), search(text)]);
    const stored = await readRecord(collection, key, {signal});
    const rows = await addTitles(stored ? [stored] : found.rows);
    // The form would not send any other form of the key, so the user must choose that record.
    return stored && (key === text || key === cleanText(text)) ? {exact: rows[0], rows: []}
      : {exact: null, rows, undecided: found.undecided};
  }, [text]);
}

type RecordPickerProps = PickerProps & {
  collection: string; isFixed?: boolean;
  /** The member is a `ref`.  Its field shows the title of the record, except during a search. */
  isCertain?: boolean;
  /** A cell is saved without a further look, so its first suggestion is not chosen by default. */
  isInCell?: boolean;
};

export function RecordPicker(props: RecordPickerProps) {
  const {control, value, onChange, collection, isFixed, isInCell, isCertain = false} = props;
  const {data, isLoading} = useSuggestions(collection, value, isCertain);
  const [isOpen, setOpen] = useState(false);
  const [position, setPosition] = useState<number>();
  const [chosen, setChosen] = useState<Suggestion>();
  const rows = isOpen && !(isInCell && isLoading) ? data?.rows ?? [] : [];
  const proposed = isInCell ? findTypedOption(rows, value) : rows[0];
  const active = Math.min(position ?? rows.findIndex((row) => row === proposed), rows.length - 1);
  const listId = `${control.id}-list`;
  const known = [data?.exact, chosen].find((one) => one?.key === value);
  const showsTitle = isCertain && !!known && !isOpen;
  function change(text: string, option?: Suggestion) {
    onChange(text);
    setChosen(option);
    setOpen(!option);
    setPosition(undefined);
  }
  function onKeyDown(event: KeyboardEvent) {
    if (isComposing(event)) return;
    // Without a chosen suggestion, the grid looks the text up later.  A scanner does not wait.
    if (isInCell && event.key === "Enter" && active < 0) return setOpen(false);
    // Enter must neither send a half-typed name nor choose from the previous search.
    if (event.key === "Enter" && isOpen && isLoading) return event.preventDefault();
    if (event.key === "ArrowDown" && !value) setOpen(true);
    if (!rows.length) return;
    if (event.key === "ArrowDown") setPosition((active + 1) % rows.length);
    else if (event.key === "ArrowUp") setPosition((active > 0 ? active : rows.length) - 1);
    else if (event.key === "Enter") change(rows[active].key, rows[active]);
    else if (event.key === "Escape") setOpen(false);
    else return;
    event.preventDefault();
  }
  const other = showsTitle ? showKeyBeside(collection, value, known.title) : data?.exact?.title;
  const hint = [data?.exact?.title !== value && other, known?.links].filter(Boolean).join(" · ");
  return <div class="picker">
    <input {...control} type="text" role="combobox" value={showsTitle ? known.title : value}
      autocomplete="off" readOnly={isFixed} onClick={() => value || setOpen(true)}
      spellcheck={false} aria-autocomplete="list" aria-expanded={rows.length > 0}
      aria-controls={listId}
      aria-activedescendant={active >= 0 ? `${listId}-${active}` : undefined} onKeyDown={onKeyDown}
      onInput={(event) => change(event.currentTarget.value)} onBlur={() => setOpen(false)}/>
    <ul id={listId} role="listbox" aria-label={labelOf(collection)} hidden={!rows.length}
      onMouseDown={(event) => event.preventDefault()}>
      {rows.map((row, index) => <li key={row.key} id={`${listId}-${index}`} role="option"
        aria-selected={index === active} onClick={() => change(row.key, row)}>
        <bdi>{row.title}</bdi>{" "}
        <small>{showKeyBeside(collection, row.key, row.title)}</small>
        {row.links && <small>{" "}<bdi>{row.links}</bdi></small>}
      </li>)}
    </ul>
    <p class="hint" role="status">
      {!isLoading && !rows.length && (data?.exact === null ? t.forms.unknownKey : hint)}
      {!isLoading && !rows.length && !!data?.undecided && <> <NotSearched count={data.undecided}/></>}
    </p>
  </div>;
}

export function WalletPicker({control, value, onChange}: PickerProps) {
  const OTHER = "other";
  const people = [...members.value.values()]
    .filter((one) => one.id === value || (!one.revoked && !isNodeWallet(one, status.value.wallet)))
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
