// SPDX-License-Identifier: Apache-2.0
// What each line of the grid shows.  The header is line -1, and the totals follow the last line.
import type {TitledRow} from "../records/columns";
import type {RowEdit} from "./edits";
import type {LoadedRows, Section} from "./rows";

/** `id` stays the same when other lines come and go. */
export type Line = {
  kind: "header" | "totals" | "loading" | "group" | "record" | "new";
  id: string;
  row?: TitledRow;
  section?: Section;
};

export const HEADER = -1;

/** Whether two results of `listKeys` agree in all rows that both have loaded. */
export const haveSameKeys = (a: (string | undefined)[], b: (string | undefined)[]): boolean =>
  a.length === b.length && a.every((key, index) => key === undefined || (b[index] ?? key) === key);

export class Lines {
  /** Without the header and the totals. */
  readonly count: number;
  #lines = new Map<number, Line>();
  #numbers = new Map<string, number>();

  /**
   * An edit whose record is not among the loaded rows gets a line at the end, so that it cannot
   * disappear.  `blankId` names the last line, in which the user begins a new record.
   */
  constructor(
    readonly sections: Section[],
    loaded: LoadedRows | undefined,
    edits: RowEdit[],
    blankId?: string,
  ) {
    this.#put(HEADER, {kind: "header", id: "header"});
    for (const section of sections.filter(({group}) => group))
      this.#put(section.first - 1, {kind: "group", id: `group ${section.id}`, section});
    const byId = new Map(sections.map((section) => [section.id, section]));
    for (const {section, offset, rows} of loaded?.chunks.values() ?? []) {
      const {first = 0, count = 0} = byId.get(section) ?? {};
      rows
        .slice(0, Math.max(0, count - offset))
        .forEach((row, index) =>
          this.#put(first + offset + index, {kind: "record", id: `record ${row.key}`, row}),
        );
    }
    const {first = 0, count = 0} = sections.at(-1) ?? {};
    let end = first + count;
    for (const {id, row} of edits)
      if (!this.#numbers.has(id)) this.#put(end++, {kind: row ? "record" : "new", id, row});
    if (blankId) this.#put(end++, {kind: "new", id: blankId});
    this.#put((this.count = end), {kind: "totals", id: "totals"});
  }

  at(line: number): Line {
    return this.#lines.get(line) ?? {kind: "loading", id: `loading ${line}`};
  }

  find(id: string): number | undefined {
    return this.#numbers.get(id);
  }

  /** Counts the rows of the list that have a line above this one. */
  countRowsAbove(line: number): number {
    return this.sections.reduce(
      (sum, {first, count}) => sum + Math.max(0, Math.min(count, line - first)),
      0,
    );
  }

  /** Counts the rows of the list in these two lines and between them. */
  countRows(top: number, bottom: number): number {
    return this.countRowsAbove(bottom + 1) - this.countRowsAbove(top);
  }

  /** Returns the keys of up to `count` rows from this line on.  One that is not loaded has none. */
  listKeys(top: number, count: number): (string | undefined)[] {
    const keys: (string | undefined)[] = [];
    for (const section of this.sections) {
      const end = section.first + section.count;
      for (let line = Math.max(top, section.first); line < end && keys.length < count; ++line)
        keys.push(this.#lines.get(line)?.row?.key);
    }
    return keys;
  }

  findRecord(key: string): number | undefined {
    return this.find(`record ${key}`);
  }

  /** Two chunks can have the same record for a moment, if the list changed between them. */
  #put(number: number, line: Line): void {
    if (this.#numbers.has(line.id)) return;
    this.#lines.set(number, line);
    this.#numbers.set(line.id, number);
  }
}
