// SPDX-License-Identifier: Apache-2.0
// The active cell of the grid, and the range that is selected from it.
import {batch, signal} from "@preact/signals";
import {HEADER, type Lines} from "./lines";

export type Position = {line: number; column: number};
export type Area = {top: number; bottom: number; left: number; right: number};

/** The column of the tick boxes. */
export const TICKS = -1;

export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

export class Cursor {
  readonly at = signal<Position>({line: 0, column: 0});
  /** The opposite corner of the range, if there is one. */
  readonly corner = signal<Position | undefined>(undefined);
  /** The cursor stays with this line when others come and go. */
  lineId?: string;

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

  /** Finds the cursor's line again.  `last` is the last position that exists. */
  follow(lines: Lines, last: Position): void {
    const at = this.at.peek();
    const line = lines.find(this.lineId ?? "") ?? at.line;
    const found = {line: clamp(line, HEADER, last.line), column: Math.min(at.column, last.column)};
    if (found.line !== at.line || found.column !== at.column) this.put(found, this.lineId);
    this.lineId &&= lines.at(found.line).id;
  }
}
