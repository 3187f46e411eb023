// SPDX-License-Identifier: Apache-2.0
// The state of one grid: its rows, the user's entries in them, and the cursor.
import {computed, signal} from "@preact/signals";
import {findCreate} from "../forms/revisions";
import type {TitledRow} from "../records/columns";
import type {Column} from "../registers/columns";
import {unlessOffline} from "../state/changes";
import {walletId} from "../state/session";
import {waitUntil} from "../state/wait_until";
import {t} from "../texts";
import "../texts/en/grid";
import {Cursor, type Position} from "./cursor";
import {type Edits, editsOf} from "./edits";
import {type Line, Lines, haveSameKeys} from "./lines";
import {Rows} from "./rows";
import type {GridRange, ShownList} from "./shown_list";
import {listTotalKinds} from "./totals";

const PHONE = matchMedia("(max-width: 46rem)");
/** A phone has too little room for typing in cells, so it uses the forms. */
export const isPhone = signal(PHONE.matches);
PHONE.addEventListener("change", () => (isPhone.value = PHONE.matches));

export class Worksheet {
  readonly rows = new Rows();
  readonly cursor = new Cursor();
  readonly edits: Edits;
  readonly ticked = signal(new Set<string>());
  /** The pixels that the user has given to columns, by their titles. */
  readonly widths = signal(new Map<string, number>());
  readonly lines = computed(() => {
    const {edits, rows} = this;
    const unplaced = [...edits.sent.value.filter(({row}) => !row), ...edits.open.value];
    return new Lines(
      rows.sections.value,
      rows.loaded.value,
      unplaced,
      findCreate(this.collection) && !isPhone.value ? edits.blankId : undefined,
    );
  });
  /** The page sets it each time that it renders. */
  list!: ShownList;
  /** With these, Back returns to the row.  `order` says for which rows they hold. */
  place = {order: "", top: 0, left: 0, hasFocus: false};

  constructor(readonly collection: string) {
    this.edits = editsOf(collection);
  }

  get hasTotals(): boolean {
    return (
      !!this.rows.loaded.value?.total &&
      this.list.gridColumns.some(({column}) => listTotalKinds(column).length > 0)
    );
  }

  get last(): Position {
    return {
      line: this.lines.value.count - (this.hasTotals ? 0 : 1),
      column: this.list.gridColumns.length - 1,
    };
  }

  get line(): Line {
    return this.lines.value.at(this.cursor.at.value.line);
  }

  get column(): Column | undefined {
    return this.list.gridColumns[this.cursor.at.value.column]?.column;
  }

  get range(): GridRange {
    const {top} = this.cursor.area;
    const seen = this.lines.value;
    return {
      list: this.list,
      ...this.cursor.measure(seen),
      readRows: (count) => this.#readRows(seen, top, count),
    };
  }

  /** Goes to the top, because the list has other rows or another order now. */
  rewind(order: string): void {
    const {line, column: columnIndex} = this.cursor.at.peek();
    this.place = {...this.place, order, top: 0};
    this.cursor.put({line: Math.min(0, line), column: columnIndex});
    this.rows.rewind();
  }

  /** Keeps only the place. */
  forgetRows(): void {
    this.rows.loaded.value = this.rows.error.value = undefined;
    this.ticked.value = new Set();
  }

  /** Returns when the list shows all that was sent, or the node does not answer. */
  async settle(): Promise<void> {
    await unlessOffline(() => waitUntil(() => !this.edits.sent.value.length));
  }

  /** Ticks the rows, unless all of them are ticked already. */
  toggleTicks(keys: string[]): void {
    const ticked = new Set(this.ticked.value);
    const wereTicked = keys.every((key) => ticked.has(key));
    for (const key of keys) ticked[wereTicked ? "delete" : "add"](key);
    this.ticked.value = ticked;
  }

  /** The list can change while earlier work is saved.  `seen` is what the user has acted on. */
  async #readRows(seen: Lines, top: number, count: number): Promise<TitledRow[]> {
    const keys = seen.listKeys(top, count);
    await this.settle();
    const rows = await this.rows.read(this.lines.value.find(seen.at(top).id) ?? top, keys.length);
    const found = rows.map(({key}) => key);
    if (!haveSameKeys(keys, found)) throw new Error(t.grid.rowsMoved);
    return rows;
  }
}

const all = new Map<string, Worksheet>();
walletId.subscribe(() => all.clear());

/** `id` names a collection or a view. */
export function worksheetOf(id: string, collection: string): Worksheet {
  if (!all.has(id)) all.set(id, new Worksheet(collection));
  return all.get(id)!;
}
