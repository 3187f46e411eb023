// SPDX-License-Identifier: Apache-2.0
// The line below the grid: which rows are shown, what is not saved, and what the cell accepts.
import type {VNode} from "preact";
import {needsReason} from "../forms/reason";
import {describePermanence} from "../registers/audience";
import {t} from "../texts";
import "../texts/en/forms";
import "../texts/en/grid";
import {asSentence, formatNumber} from "../texts/format";
import {Button, Icon, Note} from "../ui/basics";
import {hasColumnMenu} from "./column_menu";
import type {Editing} from "./editing";
import type {RowEdit} from "./edits";
import {HINT_ID} from "./record_line";
import {ROWS_MAX} from "./rows";
import type {Viewport} from "./viewport";
import type {Worksheet} from "./worksheet";

type Props = {editing: Editing; viewport: Viewport; onMove: () => void};

/** A filter leaves out the records whose values it cannot read, and some of them may match. */
function describeCount({rows}: Worksheet): string {
  const {total = 0, undecided} = rows.loaded.value ?? {};
  if (!undecided) return t.register.records(total);
  return total > 0 ? t.home.atLeast(t.register.records(total)) : "";
}

function describeRange({editing: {sheet}, viewport: {first, count}}: Props): string {
  const [lines, total] = [sheet.lines.value, sheet.rows.loaded.value?.total ?? 0];
  const [above, upTo] = [first, first + count].map((line) => lines.countRowsAbove(line));
  const range =
    above === upTo
      ? describeCount(sheet)
      : t.table.range(formatNumber(above + 1), formatNumber(upTo), formatNumber(total));
  return total > ROWS_MAX ? `${range}. ${t.grid.onlyFirst(formatNumber(ROWS_MAX))}` : range;
}

function findHint(editing: Editing): string {
  const {cursor, range, line} = editing.sheet;
  const draft = editing.editor.value?.cell.draft;
  if (editing.rowEdit?.questions.length) return editing.rowEdit.questions.join(" ");
  if (draft?.isText && !draft.isPrivate && !draft.collection)
    return `${describePermanence()} ${asSentence(draft.limits)}`;
  if (draft) return draft.collection ? asSentence(t.forms.search) : asSentence(draft.limits);
  if (cursor.corner.value) return t.grid.selectedCells(range.rowCount, range.columnCount);
  if (line.kind === "header" && hasColumnMenu(range.list, cursor.at.value.column))
    return t.column.menuHint;
  return editing.obstacle || (line.kind === "new" ? t.grid.newRowHint : "");
}

function goTo({editing, onMove}: Props, edit: RowEdit): void {
  const {lines, list, place} = editing.sheet;
  const columnIndex = list.gridColumns.findIndex(
    ({column}) => edit.cells.value.get(column?.name ?? "")?.draft.error.value,
  );
  place.hasFocus = true;
  (document.activeElement as HTMLElement).blur();
  editing.moveTo({line: lines.value.find(edit.id)!, column: Math.max(0, columnIndex)});
  onMove();
}

export function HeldRows({editing}: {editing: Editing}): VNode {
  const {held} = editing.sheet.edits;
  const words = t.grid.held;
  const need = held.some(({called}) => needsReason(called)) ? words.reason : words.confirmation;
  const button = (
    <Button class="main" onClick={() => editing.saveHeld()}>
      {need.action}
    </Button>
  );
  return (
    <div class="held-rows unprinted" role="status" onMouseDown={(event) => event.preventDefault()}>
      {held.length > 0 && (
        <Note kind="warn" title={t.grid.unsaved(held.length)} buttons={button}>
          {need.advice}
        </Note>
      )}
    </div>
  );
}

export function StatusBar(props: Props): VNode {
  const {editing} = props;
  const own = editing.rowEdit;
  // Beside the fault of another row, the buttons of this one would seem to mean that row.
  const others = own ? [] : editing.sheet.edits.open.value.filter(({isHeld}) => !isHeld.value);
  function save(): void {
    if (editing.save() === undefined) void editing.saveHeld();
  }
  function discard(): void {
    editing.close();
    editing.cancel();
  }
  // A click on a button must not take the focus from the row, because that would save it.
  return (
    <div class="pages" onMouseDown={(event) => event.preventDefault()}>
      <p>{describeRange(props)}</p>
      <p role="status" class="visually-hidden">
        {describeCount(editing.sheet)}
      </p>
      <p role="status" class="error">
        {others.length > 0 && (
          <>
            <Icon name="warn" /> <b>{t.grid.unsaved(others.length)}</b> {others[0].fault}
          </>
        )}
      </p>
      {others.length > 0 && <Button onClick={() => goTo(props, others[0])}>{t.grid.show}</Button>}
      {own && (
        <>
          <Button onClick={save}>{t.grid.saveRow}</Button>
          <Button onClick={discard}>{t.grid.discard}</Button>
        </>
      )}
      <p id={HINT_ID} class="wide">
        {findHint(editing)}
      </p>
    </div>
  );
}
