// SPDX-License-Identifier: Apache-2.0
// The widths of the grid's columns.  They fit their values, unless the user has chosen one.
import type {VNode} from "preact";
import {clamp} from "./cursor";
import type {Worksheet} from "./worksheet";

const PIXELS_MIN = 48,
  PIXELS_MAX = 1200,
  PADDING_PIXELS = 25;

/** The style of a cell in this column. */
export const limitWidth = (column: number): Record<string, string> => ({
  "--width": `var(--width-${column})`,
});

/** A column grows for a longer value, but does not shrink when that value scrolls away. */
export function applyWidths(scroller: HTMLElement, {list, widths}: Worksheet): void {
  const heads = [...scroller.querySelectorAll<HTMLElement>("thead th")];
  const present = heads.map((head) => head.getBoundingClientRect().width);
  heads.forEach(({style}, column) => {
    const chosen = widths.peek().get(list.gridColumns[column].title);
    style.minWidth = `${chosen ?? present[column]}px`;
    scroller.style.setProperty(`--width-${column}`, chosen ? `${chosen - PADDING_PIXELS}px` : "");
  });
}

export function setWidth({list, widths}: Worksheet, column: number, pixels: number): void {
  widths.value = new Map(widths.value).set(
    list.gridColumns[column].title,
    clamp(pixels, PIXELS_MIN, PIXELS_MAX),
  );
}

/** The right edge of a heading.  The keyboard has Shift and the arrow keys instead. */
export function WidthHandle({sheet, column}: {sheet: Worksheet; column: number}): VNode {
  return (
    <span
      class="edge"
      onPointerDown={({currentTarget, pointerId}) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={({currentTarget: edge, pointerId: id, clientX}) =>
        edge.hasPointerCapture(id) &&
        setWidth(sheet, column, clientX - edge.parentElement!.getBoundingClientRect().left)
      }
    />
  );
}
