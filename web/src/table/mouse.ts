// SPDX-License-Identifier: Apache-2.0
// What the mouse does in the grid.
import type {Position} from "./cursor";
import type {Editing} from "./editing";
import {CONTROLS, activate, openRecord, selectUpTo} from "./keys";
import {isPhone} from "./worksheet";

export function findPosition({target}: Event): Position | undefined {
  const cell = (target as HTMLElement).closest<HTMLElement>("[data-column]");
  if (!cell) return undefined;
  return {line: Number(cell.parentElement!.dataset.line), column: Number(cell.dataset.column)};
}

export function makeMouseHandlers(editing: Editing): object {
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
