// SPDX-License-Identifier: Apache-2.0
// The grid.  It renders the lines on the screen and that of the cursor, and spacers for the others.
import type {ComponentChildren as Children, RefObject, VNode} from "preact";
import {useLayoutEffect, useMemo, useRef, useState} from "preact/hooks";
import {useQuery} from "../state/query";
import {useLeaveWarning} from "../state/router";
import {t} from "../texts";
import "../texts/en_grid";
import type {Sorting} from "../ui/table";
import {openDialog} from "../widgets/sheet";
import {copyRange} from "./copy";
import type {Position} from "./cursor";
import {Editing} from "./editing";
import {CONTROLS, activate, handleKey, openRecord, selectUpTo} from "./keys";
import {HEADER} from "./lines";
import {GroupLine, HeaderLine, LoadingLine, TotalsLine, type TotalsProps} from "./other_lines";
import {pasteRange} from "./paste";
import {explainColumn, explainRecord} from "./read_only";
import {type Columns, type LineProps, RecordLine} from "./record_line";
import type {ShownList} from "./shown_list";
import {StatusBar} from "./status_bar";
import {type Viewport, reveal, useViewport} from "./viewport";
import {applyWidths} from "./widths";
import {type Worksheet, isPhone} from "./worksheet";

/** This many lines beyond the screen are rendered, and this many are loaded. */
const RENDERED_LINES = 8,
  LOADED_LINES = 16;

type Scroller = RefObject<HTMLDivElement | null>;

function findPosition({target}: Event): Position | undefined {
  const cell = (target as HTMLElement).closest<HTMLElement>("[data-column]");
  if (!cell) return undefined;
  return {line: Number(cell.parentElement!.dataset.line), column: Number(cell.dataset.column)};
}

function makeMouseHandlers(editing: Editing): object {
  const {sheet} = editing;
  const isOnControl = ({target}: Event): boolean =>
    !!(target as HTMLElement).closest(`${CONTROLS}, .editor`);
  return {
    onMouseDown(event: MouseEvent): void {
      const position = findPosition(event);
      if (!position || event.button > 0 || (event.target as HTMLElement).closest(".editor")) return;
      if (!event.shiftKey) return editing.moveTo(position);
      event.preventDefault();
      selectUpTo(editing, position);
    },
    onMouseOver(event: MouseEvent): void {
      const position = event.buttons === 1 && !editing.editor.value && findPosition(event);
      if (position && sheet.place.hasFocus) selectUpTo(editing, position);
    },
    onClick(event: MouseEvent): void {
      if (isPhone.value && !isOnControl(event) && (findPosition(event)?.column ?? -1) >= 0)
        openRecord(editing);
    },
    onDblClick(event: MouseEvent): void {
      const cell = (event.target as HTMLElement).closest("tr:is(.record, .new) > :not(.tick)");
      if (cell && !isOnControl(event)) activate(editing, cell);
    },
  };
}

/** Takes the links and buttons in cells out of the order of the Tab key. */
function skipControls(grid: HTMLElement): void {
  for (const control of grid.querySelectorAll<HTMLElement>(`:is(${CONTROLS}):not([tabindex])`))
    if (!control.closest("[popover], .editor")) control.tabIndex = -1;
}

/** Keeps the focus on the active cell while lines come and go, and saves a row when it leaves. */
function useFocus(editing: Editing, scroller: Scroller): object {
  const {sheet} = editing;
  const hasDialog = !!openDialog.value;
  useLayoutEffect(() => {
    const table = scroller.current!.querySelector("table")!;
    skipControls(table);
    const cell = table.querySelector<HTMLElement>("[data-column][tabindex='0']");
    const focused = document.activeElement!;
    if (
      sheet.place.hasFocus &&
      !hasDialog &&
      !cell?.contains(focused) &&
      (table.contains(focused) || focused.matches("body, main"))
    )
      (cell?.querySelector<HTMLElement>(".editor :is(input, select, textarea)") ?? cell)?.focus({
        preventScroll: true,
      });
  });
  return {
    onFocusIn(event: FocusEvent): void {
      sheet.place.hasFocus = true;
      // A screen reader can focus any cell.
      if ((event.target as HTMLElement).matches("[data-column][tabindex='-1']"))
        editing.moveTo(findPosition(event)!);
    },
    // A field that closes loses the focus too, but its cell has it a moment later.
    onFocusOut: () =>
      setTimeout(() => {
        const table = scroller.current?.querySelector("table");
        if (!table || table.contains(document.activeElement)) return;
        if (!openDialog.value) sheet.place.hasFocus = false;
        editing.leave();
      }),
  };
}

function useClipboard(editing: Editing, scroller: Scroller): void {
  useLayoutEffect(() => {
    const {sheet} = editing;
    function onEvent(event: ClipboardEvent): void {
      if (editing.editor.value || !scroller.current!.contains(document.activeElement)) return;
      const text = event.clipboardData!.getData("text/plain").replace(/\r?\n$/, "");
      const {member, line} = sheet;
      if (line.kind === "header" || line.kind === "totals") return;
      event.preventDefault();
      // One value cannot be a whole new record.
      const isEntry =
        event.type === "paste" &&
        line.kind === "new" &&
        !/[\t\n]/.test(text) &&
        !member?.schema.enum &&
        member?.schema.type !== "boolean";
      if (isEntry) return void editing.open({text});
      editing.leave();
      if (event.type === "copy") copyRange(sheet.range, event);
      else pasteRange(sheet.range, event.clipboardData!);
    }
    const controller = new AbortController();
    for (const type of ["copy", "paste"] as const) addEventListener(type, onEvent, controller);
    return () => controller.abort();
  }, []);
}

function useRefusal(editing: Editing): void {
  const {
    collection,
    line: {id, row},
    place,
  } = editing.sheet;
  const key = place.hasFocus && !isPhone.value ? row?.key : undefined;
  const {data, isLoading} = useQuery(
    [],
    async (signal) => (key === undefined ? "" : explainRecord(collection, key, signal)),
    [key, row?.height],
  );
  const text = (!isLoading && data) || "";
  useLayoutEffect(() => void (editing.refusal.value = {id, text}), [text]);
}

function renderBody(
  sheet: Worksheet,
  viewport: Viewport,
  describe: (number: number) => LineProps,
): VNode[] {
  const {count} = sheet.lines.value;
  const begin = viewport.first - RENDERED_LINES;
  const shown = Array.from({length: viewport.count + 2 * RENDERED_LINES}, (_, at) => begin + at);
  const numbers = [...new Set([...shown, sheet.cursor.at.value.line])]
    .filter((number) => number >= 0 && number < count)
    .sort((a, b) => a - b);
  const skip = (from: number, to: number, key: string): VNode[] =>
    from >= to
      ? []
      : [
          <tr key={key} class="spacer" aria-hidden="true">
            <td style={{height: `${(to - from) * viewport.linePixels}px`}} />
          </tr>,
        ];
  return [
    ...numbers.flatMap((number, index) => {
      const props = describe(number);
      const {kind, id, row} = props.line;
      return [
        ...skip(index > 0 ? numbers[index - 1] + 1 : 0, number, `skip ${Math.min(index, 1)}`),
        kind === "loading" ? (
          <LoadingLine key={id} {...props} />
        ) : kind === "group" ? (
          <GroupLine key={id} {...props} />
        ) : (
          <RecordLine key={id} {...props} isTicked={!!row && sheet.ticked.value.has(row.key)} />
        ),
      ];
    }),
    ...skip((numbers.at(-1) ?? -1) + 1, count, "skip 2"),
  ];
}

type GridProps = TotalsProps & {
  sheet: Worksheet;
  list: ShownList;
  sorting: Sorting;
  isTall?: boolean;
  /** These are shown below the last line, and below the grid. */
  empty: Children;
  children: Children;
};

export function Grid({sheet, list, sorting, totals, onTotal, ...props}: GridProps): VNode {
  const [editing] = useState(() => new Editing(sheet));
  const scroller = useRef<HTMLDivElement>(null);
  const {
    cursor,
    rows,
    edits,
    lines: {value: lines},
  } = sheet;
  cursor.follow(lines, sheet.last);
  const {
    at: {value: at},
    corner: {value: corner},
    area: {top, bottom, left, right},
  } = cursor;
  const viewport = useViewport(scroller, sheet);
  const isEditing = !!editing.editor.value;
  const columns = useMemo((): Columns => {
    const findOpen = (isNew: boolean): boolean[] =>
      list.columns.map(
        ({member}) => !isPhone.value && !explainColumn(list.collection, isNew, member),
      );
    return {all: list.columns, isOpen: findOpen(false), isOpenIfNew: findOpen(true)};
  }, [list, isPhone.value]);

  useLayoutEffect(() => {
    rows.want([
      [viewport.first - LOADED_LINES, viewport.first + viewport.count + LOADED_LINES],
      [at.line - LOADED_LINES, at.line + LOADED_LINES],
    ]);
  }, [viewport, at.line, lines]);
  useLayoutEffect(() => edits.forgetUpTo(rows.loaded.value?.height ?? 0), [lines]);
  useLayoutEffect(
    () => applyWidths(scroller.current!, sheet),
    [rows.loaded.value, viewport.first, list, sheet.widths.value],
  );
  const show = (): void =>
    reveal(scroller.current!, cursor.corner.value ?? cursor.at.value, sheet.lines.value.count);
  useLayoutEffect(() => (isEditing ? show() : undefined), [isEditing, at.line]);
  // A note that appears above the grid must not push the cursor out of it.
  const isNearEdge =
    sheet.place.hasFocus && Math.abs(at.line - viewport.first - viewport.count) < 4;
  useLayoutEffect(() => (isNearEdge ? show() : undefined), [viewport.count]);
  useLayoutEffect(() => () => editing.end(), []);
  const focusHandlers = useFocus(editing, scroller);
  useClipboard(editing, scroller);
  useRefusal(editing);
  useLeaveWarning(edits.open.value.length > 0 && t.grid.leaveUnsaved);

  function onKeyDown(event: KeyboardEvent): void {
    if (handleKey(editing, event, viewport.count)) {
      event.preventDefault();
      if (event.key !== "a") queueMicrotask(show);
    } else if (event.key === "Tab") {
      // The focus leaves.  Cells that have just loaded must neither catch it nor take it back.
      skipControls(event.currentTarget as HTMLElement);
      sheet.place.hasFocus = false;
    }
  }
  const describe = (number: number): LineProps => ({
    editing,
    columns,
    number,
    line: lines.at(number),
    active: number === at.line ? at.column : undefined,
    ...(corner && number >= top && number <= bottom && {left, right}),
  });
  return (
    <>
      <div
        ref={scroller}
        class={`scroller cells ${props.isTall ? "tall" : ""}`}
        data-low={at.line - viewport.first > Math.max(6, viewport.count / 2) ? "" : undefined}
      >
        <table
          role="grid"
          aria-label={list.title}
          aria-multiselectable="true"
          aria-rowcount={sheet.last.line + 2}
          onKeyDown={onKeyDown}
          {...focusHandlers}
          {...makeMouseHandlers(editing)}
        >
          <thead>
            <HeaderLine {...describe(HEADER)} sorting={sorting} />
          </thead>
          <tbody>{renderBody(sheet, viewport, describe)}</tbody>
          {sheet.hasTotals && (
            <tfoot>
              <TotalsLine {...describe(lines.count)} {...{totals, onTotal}} />
            </tfoot>
          )}
        </table>
        {props.empty}
      </div>
      {props.children}
      <StatusBar editing={editing} viewport={viewport} onMove={() => queueMicrotask(show)} />
    </>
  );
}
