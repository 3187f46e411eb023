// SPDX-License-Identifier: Apache-2.0
// The field of a cell with a choice.  A `select` would keep what the first letters have matched, and
// ignore the others.  This field keeps a text that is no choice, so that the row is refused.
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {cleanText, fold} from "../texts/unicode";
import type {Control} from "../ui/field";
import {isComposing} from "../ui/keyboard";
import type {Draft} from "./draft";
import {type Option, findTypedOption} from "./options";

/** The key of an option is the text that the draft gets. */
type Props = {draft: Draft; options: Option[]; control: Control};

export function ChoicePicker({draft, options, control}: Props): VNode {
  const [typed, setTyped] = useState<string>();
  const [search, setSearch] = useState("");
  const [isClosed, setClosed] = useState(false);
  const matches = options.filter(({title}) => fold(title).includes(search));
  const rows = matches.length > 0 ? matches : options;
  const active = rows.findIndex(({key}) => key === draft.text.value);
  // The message of a fault has the same place as the list.
  const isOpen = !isClosed && !draft.error.value;
  const listId = `${control.id}-list`;
  const activeId = `${listId}-${active}`;
  useLayoutEffect(() => {
    document.getElementById(activeId)?.scrollIntoView({block: "nearest"});
  }, [activeId]);

  function pick({key}: Option, closes: boolean): void {
    [draft.text.value, draft.error.value] = [key, ""];
    setTyped(undefined);
    setClosed(closes);
  }
  function type(text: string): void {
    const clean = cleanText(text);
    const asTyped = {key: draft.choices && clean ? JSON.stringify(clean) : clean, title: text};
    pick(findTypedOption(options, text) ?? asTyped, false);
    setTyped(text);
    setSearch(fold(clean));
  }
  function onKeyDown(event: KeyboardEvent): void {
    const step = {ArrowUp: -1, ArrowDown: 1}[event.key];
    if (!step || isComposing(event)) return;
    event.preventDefault();
    if (rows[active + step]) pick(rows[active + step], false);
  }
  return (
    <div class="picker">
      <input
        {...control}
        type="text"
        role="combobox"
        autocomplete="off"
        spellcheck={false}
        value={typed ?? rows[active]?.title ?? String(draft.value ?? "")}
        aria-autocomplete="list"
        aria-expanded={isOpen}
        aria-controls={listId}
        aria-activedescendant={isOpen && active >= 0 ? activeId : undefined}
        onKeyDown={onKeyDown}
        onClick={() => setClosed(false)}
        onInput={(event) => type(event.currentTarget.value)}
      />
      <ul
        id={listId}
        role="listbox"
        aria-label={draft.label}
        hidden={!isOpen}
        tabIndex={-1}
        onMouseDown={(event) => event.preventDefault()}
      >
        {rows.map((row, index) => (
          <li
            key={row.key}
            id={`${listId}-${index}`}
            role="option"
            aria-selected={index === active}
            onClick={() => pick(row, true)}
          >
            <bdi>{row.title}</bdi>
          </li>
        ))}
      </ul>
    </div>
  );
}
