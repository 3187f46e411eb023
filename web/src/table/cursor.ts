// SPDX-License-Identifier: Apache-2.0
// The active cell of the grid, and the range that is selected from it.
import {batch, signal} from "@preact/signals";
import {HEADER, type Lines, haveSameKeys} from "./lines";

export type Position = {line: number; column: number};
export type Area = {top: number; bottom: number; left: number; right: number};

/** The column of the tick boxes. */
export const TICKS = -1;

export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

/** The cursor can also be in the header and among the tick boxes. */
export const clampPosition = ({line, column}: Position, last: Position): Position => ({
  line: clamp(line, HEADER, last.line),
  column: clamp(column, TICKS, last.column),
});

/** Returns where a key leads, which can be outside the grid.  `page` counts the visible lines. */
export function findTarget(
  {key, isFar}: {key: string; isFar: boolean},
  {line, column}: Position,
  last: Position,
  page: number,
): Position | undefined {
  switch (key) {
    case "ArrowUp":
      return {line: isFar ? 0 : line - 1, column};
    case "ArrowDown":
      return {line: isFar ? last.line : line + 1, column};
    case "ArrowLeft":
      return {line, column: isFar ? 0 : column - 1};
    case "ArrowRight":
      return {line, column: isFar ? last.column : column + 1};
    case "Home":
      return {line: isFar ? 0 : line, column: 0};
    case "End":
      return {line: isFar ? last.line : line, column: last.column};
    case "PageUp":
      return {line: Math.max(0, line - page), column};
    case "PageDown":
      return {line: Math.min(last.line, line + page), column};
    default:
      return undefined;
  }
}

/**
 * Returns the first and the last line that the records of a range have now.  It returns nothing if
 * another record could be between them.
 */
function findRange({top, bottom}: Area, before: Lines, now: Lines): number[] | undefined {
  const keys = before.listKeys(top, before.countRows(top, bottom));
  const keysThere = now.listKeys(top, now.countRows(top, bottom));
  const isLoaded = !keys.includes(undefined) && !keysThere.includes(undefined);
  if (haveSameKeys(keys, keysThere) && (isLoaded || before.count === now.count))
    return [top, bottom];
  const found = isLoaded ? keys.flatMap((key) => now.findRecord(key!) ?? []) : [];
  const [first, last] = [Math.min(...found), Math.max(...found)];
  return found.length > 0 && now.countRows(first, last) === found.length
    ? [first, last]
    : undefined;
}

export class Cursor {
  readonly at = signal<Position>({line: 0, column: 0});
  /** The opposite corner of the range, if there is one. */
  readonly corner = signal<Position | undefined>(undefined);
  /** The cursor stays with this line when others come and go. */
  lineId?: string;
  /** The lines to which the positions refer. */
  #lines?: Lines;

  get area(): Area {
    const [at, corner = at] = [this.at.value, this.corner.value];
    return {
      top: Math.min(at.line, corner.line),
      bottom: Math.max(at.line, corner.line),
      left: Math.min(at.column, corner.column),
      right: Math.max(at.column, corner.column),
    };
  }

  put(position: Position, lineId?: string): void {
    this.lineId = lineId;
    batch(() => ([this.at.value, this.corner.value] = [position, undefined]));
  }

  /** A range has no header, tick boxes or totals.  `last` is the last cell above the totals. */
  selectUpTo({line, column}: Position, last: Position): void {
    const at = this.at.value;
    if (at.line === HEADER || at.line > last.line || at.column === TICKS) return;
    this.corner.value = {line: clamp(line, 0, last.line), column: clamp(column, 0, last.column)};
  }

  /** Counts the selected columns and records.  A tick box counts as the first column. */
  measure(lines: Lines): {column: number; columnCount: number; rowCount: number} {
    const {top, bottom, left, right} = this.area;
    const column = Math.max(0, left);
    return {
      column,
      columnCount: Math.max(0, right) + 1 - column,
      rowCount: lines.countRows(top, bottom),
    };
  }

  /** Finds the cursor's line and its range again.  `last` is the last position that exists. */
  follow(lines: Lines, last: Position): void {
    if (this.#lines && this.#lines !== lines) this.#followRange(this.#lines, lines);
    this.#lines = lines;
    const at = this.at.peek();
    const line = lines.find(this.lineId ?? "") ?? at.line;
    const found = {line: clamp(line, HEADER, last.line), column: Math.min(at.column, last.column)};
    if (found.line !== at.line || found.column !== at.column) this.put(found, this.lineId);
    this.lineId &&= lines.at(found.line).id;
  }

  #followRange(before: Lines, now: Lines): void {
    const [at, corner] = [this.at.peek(), this.corner.peek()];
    if (!corner) return;
    const ends = findRange(this.area, before, now);
    if (!ends) return this.put(at, before.at(at.line).id);
    const [line, cornerLine] = at.line <= corner.line ? ends : [ends[1], ends[0]];
    batch(() => {
      this.put({...at, line}, now.at(line).id);
      this.corner.value = {...corner, line: cornerLine};
    });
  }
}
