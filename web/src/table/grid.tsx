// SPDX-License-Identifier: Apache-2.0
// The grid.  It shows a worksheet, and connects it with the keys, the mouse and the clipboard.
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useMemo, useRef, useState} from "preact/hooks";
import {me} from "../state/network";
import {useQuery} from "../state/query";
import {useLeaveWarning} from "../state/router";
import {t} from "../texts";
import "../texts/en/grid";
import {readShortcut} from "../ui/keyboard";
import {Editing} from "./editing";
import {skipControls, useFocus} from "./focus";
import {renderBody} from "./grid_body";
import {isInIdleField} from "./input_method";
import {handleKey} from "./keys";
import {HEADER} from "./lines";
import {makeMouseHandlers} from "./mouse";
import {HeaderLine, type HeaderProps, TotalsLine, type TotalsProps} from "./other_lines";
import {useClipboard} from "./paste/clipboard";
import {explainColumn, explainRecord} from "./read_only";
import type {Columns, LineProps} from "./record_line";
import {chooseSummary} from "./row_summary";
import type {ShownList} from "./shown_list";
import {HeldRows, StatusBar} from "./status_bar";
import {reveal, useViewport} from "./viewport";
import {applyWidths} from "./widths";
import {type Worksheet, isPhone} from "./worksheet";

/** This many lines beyond the screen are loaded. */
const LOADED_LINES = 16;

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
    [key, row?.height, me.value?.roles],
  );
  const text = (!isLoading && data) || "";
  useLayoutEffect(() => void (editing.refusal.value = {id, text}), [text]);
}

type GridProps = HeaderProps &
  TotalsProps & {
    sheet: Worksheet;
    list: ShownList;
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
  editing.followColumn();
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
      list.gridColumns.map(
        ({column}) => !isPhone.value && !explainColumn(list.collection, isNew, column),
      );
    return {
      all: list.gridColumns,
      isOpen: findOpen(false),
      isOpenIfNew: findOpen(true),
      summary: isPhone.value ? chooseSummary(list) : [],
    };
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
      if (readShortcut(event) !== "a") queueMicrotask(show);
    } else if (event.key === "Tab") {
      // The focus leaves.  Cells that have just loaded must neither catch it nor take it back.
      skipControls(event.currentTarget as HTMLElement);
      if (isInIdleField(event))
        (event.target as Element).closest<HTMLElement>("[data-column]")!.focus();
      sheet.place.hasFocus = false;
    }
  }
  /** An idle picker must not get the arrow keys. */
  function onKeyDownCapture(event: KeyboardEvent): void {
    if (!isInIdleField(event)) return;
    onKeyDown(event);
    if (event.defaultPrevented) event.stopPropagation();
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
        class="scroller cells"
        data-summary={columns.summary.length > 0 ? "" : undefined}
        data-low={at.line - viewport.first > Math.max(6, viewport.count / 2) ? "" : undefined}
      >
        <table
          role="grid"
          aria-label={list.title}
          aria-multiselectable="true"
          aria-rowcount={sheet.last.line + 2}
          onKeyDown={onKeyDown}
          onKeyDownCapture={onKeyDownCapture}
          {...focusHandlers}
          {...makeMouseHandlers(editing)}
        >
          <thead>
            <HeaderLine
              {...describe(HEADER)}
              sorting={sorting}
              onFilter={props.onFilter}
              onHide={props.onHide}
            />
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
      <HeldRows editing={editing} />
      <StatusBar editing={editing} viewport={viewport} onMove={() => queueMicrotask(show)} />
    </>
  );
}
