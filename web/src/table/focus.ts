// SPDX-License-Identifier: Apache-2.0
// The focus of the browser follows the cursor of the grid.
import type {RefObject} from "preact";
import {useLayoutEffect} from "preact/hooks";
import {openDialog} from "../widgets/dialog";
import type {Editing} from "./editing";
import {focusIdleField} from "./input_method";
import {CONTROLS} from "./keys";
import {findPosition} from "./mouse";

/** Takes the links and buttons in cells out of the order of the Tab key. */
export function skipControls(grid: HTMLElement): void {
  for (const control of grid.querySelectorAll<HTMLElement>(`:is(${CONTROLS}):not([tabindex])`))
    if (!control.closest("[popover], .editor")) control.tabIndex = -1;
}

/** Keeps the focus on the active cell while lines come and go, and saves a row when it leaves. */
export function useFocus(editing: Editing, scroller: RefObject<HTMLElement | null>): object {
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
    if (sheet.place.hasFocus) focusIdleField();
  });
  return {
    onFocusIn(event: FocusEvent): void {
      sheet.place.hasFocus = true;
      // The Tab key passes the cell on its way out of the grid.
      setTimeout(focusIdleField);
      // A screen reader can focus any cell.
      if ((event.target as HTMLElement).matches("[data-column][tabindex='-1']"))
        editing.moveTo(findPosition(event)!);
    },
    // A field that closes loses the focus too, but its cell has it a moment later.
    onFocusOut: () =>
      setTimeout(() => {
        const table = scroller.current?.querySelector("table");
        if (!table || table.contains(document.activeElement)) return;
        // The lock must not save half an entry.
        if (document.querySelector("[data-cover]")) return;
        if (!openDialog.value) sheet.place.hasFocus = false;
        editing.leave();
      }),
  };
}
