// SPDX-License-Identifier: Apache-2.0
// The line below the grid: which rows are shown, what is not saved, and what the cell accepts.
import type {VNode} from "preact";
import {t} from "../texts";
import "../texts/en_grid";
import {asSentence, formatNumber} from "../texts/format";
import {Button, Icon} from "../ui/basics";
import type {Editing} from "./editing";
import type {RowEdit} from "./edits";
import {HINT_ID} from "./record_line";
import {ROWS_MAX} from "./rows";
import type {Viewport} from "./viewport";

type Props = {editing: Editing; viewport: Viewport; onMove: () => void};

function describeRange({editing: {sheet}, viewport: {first, count}}: Props): string {
  const [lines, total] = [sheet.lines.value, sheet.rows.loaded.value?.total ?? 0];
  const [above, upTo] = [first, first + count].map((line) => lines.countRowsAbove(line));
  const range =
    above === upTo
      ? t.register.records(total)
      : t.table.range(formatNumber(above + 1), formatNumber(upTo), formatNumber(total));
  return total > ROWS_MAX ? `${range}. ${t.grid.onlyFirst(formatNumber(ROWS_MAX))}` : range;
}

function findHint(editing: Editing): string {
  const {cursor, range, line} = editing.sheet;
  const draft = editing.editor.value?.cell.draft;
  if (draft) return draft.collection ? asSentence(t.forms.search) : asSentence(draft.limits);
  if (cursor.corner.value) return t.grid.selectedCells(range.rowCount, range.columnCount);
  return editing.obstacle || (line.kind === "new" ? t.grid.newRowHint : "");
}

function goTo({editing, onMove}: Props, edit: RowEdit): void {
  const {lines, list, place} = editing.sheet;
  const column = list.columns.findIndex(
    ({member}) => edit.cells.value.get(member?.name ?? "")?.draft.error.value,
  );
  place.hasFocus = true;
  (document.activeElement as HTMLElement).blur();
  editing.moveTo({line: lines.value.find(edit.id)!, column: Math.max(0, column)});
  onMove();
}

export function StatusBar(props: Props): VNode {
  const {editing} = props;
  const own = editing.rowEdit;
  // Beside the fault of another row, the buttons of this one would seem to mean that row.
  const others = own ? [] : editing.sheet.edits.open.value;
  function discard(): void {
    editing.close();
    editing.cancel();
  }
  // A click on a button must not take the focus from the row, because that would save it.
  return (
    <div class="pages" onMouseDown={(event) => event.preventDefault()}>
      <p>{describeRange(props)}</p>
      <p role="status" class="visually-hidden">
        {t.register.records(editing.sheet.rows.loaded.value?.total ?? 0)}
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
          <Button onClick={() => editing.save()}>{t.grid.saveRow}</Button>
          <Button onClick={discard}>{t.grid.discard}</Button>
        </>
      )}
      <p id={HINT_ID} class="wide">
        {findHint(editing)}
      </p>
    </div>
  );
}
