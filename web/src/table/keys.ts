// SPDX-License-Identifier: Apache-2.0
// The keys of the grid.  They follow the grid pattern of ARIA, and otherwise spreadsheets.
import {reportFailure} from "../records/failure";
import {stepsOf} from "../records/steps";
import {linkToRecord, navigate} from "../state/router";
import {t} from "../texts";
import "../texts/en/grid";
import {isComposing, readShortcut} from "../ui/keyboard";
import {openColumnMenu} from "./column_menu";
import {type Position, TICKS, clampPosition, findTarget} from "./cursor";
import type {Editing} from "./editing";
import {isInIdleField} from "./input_method";
import {clearRange, fillDown, readRange} from "./ranges";
import {explainColumn} from "./read_only";
import {setWidth} from "./widths";
import {showWork} from "./work_status";
import {type Worksheet, isPhone} from "./worksheet";

const GROWTH_PIXELS = new Map([
  ["ArrowLeft", -32],
  ["ArrowRight", 32],
]);

export const CONTROLS = "a[href], button, input";
export const hasCommandKey = ({ctrlKey, metaKey, altKey}: KeyboardEvent): boolean =>
  (ctrlKey || metaKey) && !altKey;

const listControls = (cell: Element): HTMLElement[] =>
  [...cell.querySelectorAll<HTMLElement>(CONTROLS)].filter(
    (one) => !one.closest("[popover], .editor"),
  );

function move(editing: Editing, position: Position): void {
  editing.moveTo(clampPosition(position, editing.sheet.last));
}

export function selectUpTo(editing: Editing, position: Position): void {
  const {cursor, last, lines} = editing.sheet;
  editing.leave();
  cursor.selectUpTo(position, {...last, line: lines.value.count - 1});
}

/** Returns the columns of the cursor's row in which the user can type. */
function listOpenColumns({sheet: {collection, list, line}}: Editing): number[] {
  return list.gridColumns.flatMap(({column}, columnIndex) =>
    explainColumn(collection, !line.row, column) ? [] : columnIndex,
  );
}

/** Saves the row, and goes on in the next one.  A fault keeps the cursor in the row. */
function finishRow(editing: Editing, nextColumn?: number): void {
  const {sheet} = editing;
  const isNew = !sheet.line.row;
  const next = nextColumn ?? (isNew ? listOpenColumns(editing)[0] : sheet.cursor.at.value.column);
  const hasEntries = !isNew || !!editing.rowEdit;
  const faulty = editing.save();
  const {line} = sheet.cursor.at.value;
  if (faulty === undefined) {
    const isLast = line + 1 >= sheet.lines.value.count;
    return move(editing, {line: hasEntries && !isLast ? line + 1 : line, column: next ?? 0});
  }
  move(editing, {line, column: faulty});
  if (!editing.rowEdit?.cells.value.get(sheet.column!.name)?.theirs) editing.open();
}

function finishAllRows(editing: Editing): void {
  if (editing.rowEdit || !editing.sheet.edits.held.length) finishRow(editing);
  if (!editing.editor.value) void editing.saveHeld();
}

/** Tab leaves the grid at the end of a row, unless the user is filling in that row. */
function handleTab(editing: Editing, step: number): boolean {
  editing.close();
  const {line, column} = editing.sheet.cursor.at.value;
  const open = editing.rowEdit ? listOpenColumns(editing) : [];
  const next = !editing.rowEdit
    ? column + step
    : step > 0
      ? open.find((one) => one > column)
      : open.findLast((one) => one < column);
  if (next === undefined && step > 0 && editing.rowEdit?.isDue) finishRow(editing, open[0]);
  else if (next === undefined || next < 0 || next > editing.sheet.last.column) return false;
  else move(editing, {line, column: next});
  return true;
}

function handleEditorKey(editing: Editing, event: KeyboardEvent): boolean {
  const field = event.target as HTMLElement;
  const {line, column} = editing.sheet.cursor.at.value;
  const step = {ArrowUp: -1, ArrowDown: 1}[event.key];
  if (event.key === "Tab") {
    // A picker takes its suggestion at Enter.
    if (field.ariaExpanded === "true")
      field.dispatchEvent(new KeyboardEvent("keydown", {key: "Enter"}));
    return handleTab(editing, event.shiftKey ? -1 : 1);
  }
  if (event.key === "Escape") editing.cancel();
  else if (event.key === "Enter" && hasCommandKey(event)) finishAllRows(editing);
  else if (event.key === "Enter" && !event.shiftKey && !field.matches("button")) finishRow(editing);
  else if (step && field.matches("input:not([role])")) move(editing, {line: line + step, column});
  else return false;
  return true;
}

export function openRecord(editing: Editing): void {
  const {
    collection,
    line: {row},
  } = editing.sheet;
  editing.leave();
  // The question whether to leave unsaved rows must come after this one is sent.
  if (row) setTimeout(navigate, 0, linkToRecord(collection, row.key));
}

/** Does what Enter or a double click means in the active cell. */
export function activate(editing: Editing, cell: Element): void {
  const {
    rows,
    line: {section, kind},
    cursor,
  } = editing.sheet;
  const controls = listControls(cell);
  if (section) rows.toggleGroup(section.id);
  else if (editing.obstacle === t.grid.readOnly.needsForm) editing.openForm();
  else if ((!isPhone.value && editing.open()) || !controls.length) return;
  else if (controls.length > 1 && kind !== "header" && cursor.at.value.column !== 0)
    controls[0].focus();
  else controls[0].click();
  editing.remark.value = "";
}

function handleSpace(editing: Editing, event: KeyboardEvent, cell: Element): void {
  const {sheet} = editing;
  if (event.shiftKey) {
    readRange(sheet.range).then(
      (rows) => sheet.toggleTicks(rows.map(({key}) => key)),
      reportFailure(sheet.list.title),
    );
  } else if (sheet.column?.kind === "bool" && editing.open()) {
    const {text} = editing.editor.value!.cell.draft;
    text.value = String(text.value !== "true");
    editing.close();
  } else if (sheet.line.row && sheet.cursor.at.value.column !== TICKS) openRecord(editing);
  else activate(editing, cell);
}

/** Returns false, because the browser must then put the character into the new field. */
function startTyping(editing: Editing, event: KeyboardEvent): boolean {
  // A slash would otherwise open the search.
  if (editing.open({isSelected: true})) event.stopPropagation();
  return false;
}

function changeRange({collection, range}: Worksheet, change: typeof fillDown, title: string): void {
  stepsOf(collection)
    .turns.run(() => showWork(collection, title, (work) => change(range, work)))
    .catch(reportFailure(title));
}

function handleCommand(editing: Editing, key: string): boolean {
  const {sheet} = editing;
  if (key === "a") {
    move(editing, {line: 0, column: 0});
    selectUpTo(editing, sheet.last);
  } else if (key === "d") changeRange(sheet, fillDown, t.grid.fillDown);
  else if (key === "enter") finishAllRows(editing);
  else return false;
  return true;
}

function handleCellKey(editing: Editing, event: KeyboardEvent, cell: Element): boolean {
  const {sheet} = editing;
  if (hasCommandKey(event)) return handleCommand(editing, readShortcut(event));
  switch (event.key) {
    case "Tab":
      return handleTab(editing, event.shiftKey ? -1 : 1);
    case "Enter":
    case "F2":
      activate(editing, cell);
      break;
    case " ":
      handleSpace(editing, event, cell);
      break;
    case "Escape":
      if (sheet.cursor.corner.value) sheet.cursor.corner.value = undefined;
      else editing.cancel();
      break;
    case "Delete":
    case "Backspace":
      if (sheet.cursor.corner.value) changeRange(sheet, clearRange, t.grid.clear);
      else if (editing.open({text: ""})) editing.close();
      break;
    default:
      return /^(.|Dead|Process)$/u.test(event.key) && startTyping(editing, event);
  }
  return true;
}

/** A button or a link in a cell keeps Enter and Space, and Tab goes to the next one there. */
function handleControlKey(event: KeyboardEvent, cell: HTMLElement): boolean {
  const controls = listControls(cell);
  const next =
    event.key === "Escape"
      ? cell
      : event.key !== "Tab"
        ? undefined
        : controls[controls.indexOf(event.target as HTMLElement) + (event.shiftKey ? -1 : 1)];
  next?.focus();
  return !!next;
}

/** Returns true if the browser must do nothing.  `page` is the number of visible lines. */
export function handleKey(editing: Editing, event: KeyboardEvent, page: number): boolean {
  const target = event.target as HTMLElement;
  const cell = target.closest<HTMLElement>("[data-column]");
  if (
    !cell ||
    event.defaultPrevented ||
    (target !== cell && isComposing(event)) ||
    target.closest("[popover]") ||
    cell.querySelector(":popover-open")
  )
    return false;
  if (editing.editor.value) return handleEditorKey(editing, event);
  const isOnControl = target !== cell && !isInIdleField(event);
  if (isOnControl && ["Enter", " "].includes(event.key)) return false;
  if (isOnControl && handleControlKey(event, cell)) return true;
  if (event.altKey && event.key === "ArrowDown" && openColumnMenu(cell)) return true;
  const {cursor, last, lines} = editing.sheet;
  const growth = event.shiftKey && cell.matches("thead th") && GROWTH_PIXELS.get(event.key);
  if (growth) {
    setWidth(editing.sheet, cursor.at.value.column, cell.offsetWidth + growth);
    return true;
  }
  const from = (event.shiftKey && cursor.corner.value) || cursor.at.value;
  const press = {key: event.key, isFar: hasCommandKey(event)};
  const to = !event.altKey && findTarget(press, from, {...last, line: lines.value.count - 1}, page);
  if (to) (event.shiftKey ? selectUpTo : move)(editing, to);
  return !!to || handleCellKey(editing, event, cell);
}
