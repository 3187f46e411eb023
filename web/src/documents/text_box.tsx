// SPDX-License-Identifier: Apache-2.0
// The box in which a clerk writes one part of a wording, with its buttons.
import type {VNode} from "preact";
import {useId, useLayoutEffect, useRef} from "preact/hooks";
import {findCertificateKind} from "../state/certificates";
import {contracts} from "../state/descriptions";
import {t} from "../texts";
import {Button} from "../ui/basics";
import {Menu} from "../ui/menu";
import {showDialog} from "../widgets/dialog";
import {
  drawFields,
  insertField,
  insertLines,
  insertText,
  makeElements,
  readLines,
  selectField,
  selectRange,
  toggleBold,
  toggleHeading,
} from "./editable";
import {listLinks, listOffered} from "./fields";
import {directionOf} from "./locales";
import {TableSheet} from "./table_sheet";
import {type Field, type Line, type Part, SPECIALS, writeLines} from "./wording";

/** The clipboard gets only text.  If that text comes back, it gets its fields again. */
let copied: {text: string; lines: Line[]} | undefined;

function copy(event: ClipboardEvent): void {
  if (getSelection()!.isCollapsed) return;
  event.preventDefault();
  const lines = readLines(getSelection()!.getRangeAt(0).cloneContents());
  copied = {lines, text: writeLines(lines)};
  event.clipboardData!.setData("text/plain", copied.text);
  if (event.type === "cut") document.execCommand("delete");
}

function paste(event: ClipboardEvent): void {
  event.preventDefault();
  const text = event.clipboardData!.getData("text/plain").replace(/\r\n?/g, "\n");
  if (text === copied?.text) insertLines(event.currentTarget as HTMLElement, copied.lines);
  else insertText(text);
}

function refuseOtherFormats(event: InputEvent): void {
  if (/^format(?!Bold)|Drop$|Drag$/.test(event.inputType)) event.preventDefault();
}

type MenusProps = {table: string; hasTables: boolean; onChoose: (field: Field) => void};

function FieldMenus({table, hasTables, onChoose}: MenusProps): VNode {
  const words = t.documents;
  const offered = listOffered(table);
  const showColumns = (isOptional: boolean): VNode[] =>
    offered.map(({name: path, label}) => (
      <Button onClick={() => onChoose({kind: "column", path, isOptional})}>{label}</Button>
    ));
  return (
    <>
      <Menu label={words.field} icon="plus">
        {SPECIALS.filter((kind) => kind !== "qr" || findCertificateKind(table)).map((kind) => (
          <Button onClick={() => onChoose({kind})}>{words.specials[kind]}</Button>
        ))}
        <hr />
        {showColumns(false)}
      </Menu>
      <Menu label={words.optionalField}>{showColumns(true)}</Menu>
      {hasTables && listLinks(table).length > 0 && (
        <Button onClick={() => showDialog(<TableSheet {...{table, onChoose}} />)}>
          {words.table}
        </Button>
      )}
    </>
  );
}

type Props = {
  table: string;
  part: Part;
  locale: string;
  /** Later changes of this have no effect. */
  initial: Line[];
  onChange: (stored: string) => void;
};

export function TextBox({table, part, locale, initial, onChange}: Props): VNode {
  const words = t.documents;
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const lastRange = useRef<Range | undefined>(undefined);
  useLayoutEffect(() => box.current!.replaceChildren(...makeElements(initial)), []);
  useLayoutEffect(() => drawFields(box.current!, table), [contracts.value]);
  function rememberRange(): void {
    const selection = getSelection()!;
    if (box.current!.contains(selection.anchorNode))
      lastRange.current = selection.getRangeAt(0).cloneRange();
  }
  /** A menu or a dialog can have taken the focus and the selection. */
  function edit(change: () => unknown): void {
    box.current!.focus();
    if (lastRange.current) selectRange(lastRange.current);
    change();
  }
  function keepSelection(event: MouseEvent): void {
    event.preventDefault();
    if (document.activeElement === box.current) rememberRange();
  }
  function report(): void {
    drawFields(box.current!, table);
    onChange(writeLines(readLines(box.current!)).trimEnd());
  }
  return (
    <fieldset>
      <legend id={id}>{words.parts[part]}</legend>
      <div class="buttons" onMouseDown={keepSelection}>
        <FieldMenus
          table={table}
          hasTables={part === "wording"}
          onChoose={(field) => edit(() => insertField(box.current!, field))}
        />
        <Button onClick={() => edit(toggleBold)}>{words.bold}</Button>
        {part !== "addressee" && (
          <Button onClick={() => edit(toggleHeading)}>{words.heading}</Button>
        )}
      </div>
      <div
        ref={box}
        class="wording-box"
        data-part={part}
        contentEditable
        role="textbox"
        aria-multiline
        aria-labelledby={id}
        lang={locale}
        dir={directionOf(locale)}
        onBeforeInput={refuseOtherFormats}
        onInput={report}
        onBlur={rememberRange}
        onClick={({target}) => target instanceof HTMLImageElement && selectField(target)}
        onCopy={copy}
        onCut={copy}
        onPaste={paste}
      />
    </fieldset>
  );
}
