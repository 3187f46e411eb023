// SPDX-License-Identifier: Apache-2.0
// The line of a record, or of a new one, with the user's entries in its cells.
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useMemo, useRef} from "preact/hooks";
import {CellInput, makeCellDraft} from "../forms/cells";
import type {Draft} from "../forms/draft";
import {findCreate, findUpdate} from "../forms/revisions";
import {ColumnValue} from "../records/column_value";
import type {GridColumn, TitledRow} from "../records/columns";
import type {Column} from "../registers/columns";
import {isSimple} from "../registers/served_types";
import {makeTitle, readTitles} from "../registers/titles";
import {useQuery} from "../state/query";
import {t} from "../texts";
import "../texts/en/forms";
import "../texts/en/grid";
import {Icon} from "../ui/basics";
import {TICKS} from "./cursor";
import type {Editing} from "./editing";
import {usesInputMethod} from "./input_method";
import type {Line} from "./lines";
import {explainValue} from "./read_only";
import {RowSummary} from "./row_summary";
import {limitWidth} from "./widths";

export const FAULT_ID = "cell-fault";
export const HINT_ID = "cell-hint";

/** `isOpen` says for each column whether the user can type into it. */
export type Columns = {
  all: GridColumn[];
  isOpen: boolean[];
  isOpenIfNew: boolean[];
  /** The first cell repeats these. */
  summary: GridColumn[];
};

export type LineProps = {
  editing: Editing;
  line: Line;
  number: number;
  columns: Columns;
  /** The column of the cursor, and the first and last selected ones, if they are in this line. */
  active?: number;
  left?: number;
  right?: number;
};

export const describeLine = ({number, line}: Pick<LineProps, "number" | "line">): object => ({
  "aria-rowindex": number + 2,
  "data-line": number,
  class: line.kind,
});

/** Only the active cell is in the order of the Tab key. */
export const describeCell = (column: number, isActive: boolean): object => ({
  "data-column": column,
  tabIndex: isActive ? 0 : -1,
});

const flag = (isSet: unknown): string | undefined => (isSet ? "" : undefined);

const made = new WeakMap<TitledRow, Map<string, unknown>>();

/** Preact skips a node that it has rendered before, so only newly loaded rows take time. */
function makeOnce<T>(row: TitledRow, name: string, make: () => T): T {
  const known = made.get(row) ?? new Map<string, unknown>();
  if (!known.has(name)) made.set(row, known.set(name, make()));
  return known.get(name) as T;
}

function renderValue({column, cell}: GridColumn, index: number, row: TitledRow): Children {
  if (column) return makeOnce(row, `member ${column.name}`, () => cell(row));
  return index === 0 ? cell(row) : <div class="cell">{cell(row)}</div>;
}

function Entry({column, draft}: {column: Column; draft: Draft}): VNode {
  const {value} = draft;
  const titles = useQuery(
    [],
    (signal) => readTitles([column], [{[column.name]: value}], {signal}),
    [value],
  ).data;
  return (
    <div class="cell">
      {!isSimple(draft) ? (
        ""
      ) : draft.findFault() ? (
        <bdi>{draft.text.value}</bdi>
      ) : (
        <ColumnValue {...{column, value, titles}} isPlain />
      )}
    </div>
  );
}

function makeIdleDraft({sheet: {collection, line}}: Editing, {name}: Column): Draft {
  const draft = makeCellDraft((line.row ? findUpdate : findCreate)(collection)!, name)!;
  draft.text.value = "";
  return draft;
}

type EditorProps = {editing: Editing; column: Column; draft?: Draft};

/** Without a draft, the field is idle.  Its first input opens it, and it stays the same element. */
function Editor({editing, column, draft}: EditorProps): VNode {
  const element = useRef<HTMLDivElement>(null);
  const shown = useMemo(() => draft ?? makeIdleDraft(editing, column), [draft, column.name]);
  const fieldKey = useRef("");
  if (!draft) fieldKey.current = shown.id;
  useLayoutEffect(() => {
    if (!draft) return;
    const editor = editing.editor.value!;
    const {isSelected} = editor;
    editor.isSelected = false; // A new version of the register brings another draft.
    const field = element.current!.querySelector<HTMLInputElement>("input, select, textarea")!;
    if (field === document.activeElement && !isSelected) return;
    field.focus({preventScroll: true});
    field.setSelectionRange?.(isSelected ? 0 : field.value.length, field.value.length);
  }, [draft]);
  function openAtInput(): void {
    if (!draft && !editing.open({text: shown.text.value})) shown.text.value = "";
  }
  const control = {"aria-describedby": `${FAULT_ID} ${HINT_ID}`, tabIndex: draft ? undefined : -1};
  return (
    <div class={draft ? "editor" : "editor idle"} ref={element} onInput={openAtInput}>
      <CellInput key={fieldKey.current} draft={shown} control={control} />
    </div>
  );
}

function renderCell(props: LineProps, gridColumn: GridColumn, index: number): VNode {
  const {column} = gridColumn;
  const {
    editing,
    line: {id, row},
    columns,
    active,
    left = 0,
    right = -1,
  } = props;
  const [entry, isSent] = (column && editing.sheet.edits.findCell(id, column.name)) ?? [];
  const isActive = index === active;
  const isEdited = isActive && !!entry && editing.editor.value?.cell === entry;
  const fault = entry?.draft.error.value;
  const message = isActive && (fault || editing.remark.value);
  const isOpen = row
    ? columns.isOpen[index] && !explainValue(column!, row)
    : columns.isOpenIfNew[index];
  const Tag = index === 0 && row ? "th" : "td";
  return (
    <Tag
      key={index}
      {...describeCell(index, isActive)}
      class={gridColumn.class}
      scope={Tag === "th" ? "row" : undefined}
      data-entry={entry && (isSent ? "sent" : "open")}
      style={limitWidth(index)}
      aria-readonly={!isOpen}
      aria-invalid={fault ? true : undefined}
      data-raised={flag(isEdited || message)}
      aria-selected={isActive || (index >= left && index <= right)}
      aria-describedby={isActive ? `${FAULT_ID} ${HINT_ID}` : undefined}
    >
      {entry && !isEdited ? (
        <Entry column={column!} draft={entry.draft} />
      ) : (
        row && renderValue(gridColumn, index, row)
      )}
      {row && index === 0 && columns.summary.length > 0 && (
        <RowSummary collection={editing.sheet.collection} row={row} columns={columns.summary} />
      )}
      {(isEdited || (isActive && isOpen && usesInputMethod.value)) && (
        <Editor editing={editing} column={column!} draft={isEdited ? entry.draft : undefined} />
      )}
      {message && (
        <p id={FAULT_ID} class={fault ? "bubble bad" : "bubble"} role="alert">
          {message}
        </p>
      )}
    </Tag>
  );
}

export function RecordLine(props: LineProps & {isTicked: boolean}): VNode {
  const {
    editing: {sheet},
    line: {id, row},
    columns,
    active,
    isTicked,
  } = props;
  const isFaulty = !!sheet.edits.findOpen(id)?.fault;
  return (
    <tr
      {...describeLine(props)}
      data-faulty={flag(isFaulty)}
      data-ticked={flag(isTicked)}
      data-active={flag(active !== undefined)}
    >
      <td class="tick" {...describeCell(TICKS, active === TICKS)}>
        {row ? (
          <input
            type="checkbox"
            checked={isTicked}
            onChange={() => sheet.toggleTicks([row.key])}
            aria-label={t.table.select(
              makeOnce(row, "title", () =>
                makeTitle(sheet.collection, row.key, row.value, row.titles),
              ),
            )}
          />
        ) : (
          <span role="img" aria-label={t.grid.newRow}>
            <Icon name="plus" />
          </span>
        )}
      </td>
      {columns.all.map((column, index) => renderCell(props, column, index))}
    </tr>
  );
}
