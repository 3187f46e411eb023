// SPDX-License-Identifier: Apache-2.0
// Turns a click in the picture of a sheet into choices for its tables.
import type {SheetPicture, SheetPictureTable as Frame} from "jotchain/api";
import {
  type ColumnChoice,
  ROW_CHOICES,
  type RowChoice,
  type Spot,
  hasColumn,
  listHeadings,
  mayBeHeading,
  nameSheetColumn,
  toggleRows,
} from "../../import/picture/model";
import type {SheetChoices} from "../requests";

type Cells = Omit<Frame, "name" | "origin">;

const writeRange = ({first_column, first_row, last_column, last_row}: Cells): string =>
  `${nameSheetColumn(first_column)}${first_row}:${nameSheetColumn(last_column)}${last_row}`;

const surround = (...all: Cells[]): Cells => ({
  first_row: Math.min(...all.map((one) => one.first_row)),
  last_row: Math.max(...all.map((one) => one.last_row)),
  first_column: Math.min(...all.map((one) => one.first_column)),
  last_column: Math.max(...all.map((one) => one.last_column)),
});

const shareColumn = (one: Cells, other: Cells): boolean =>
  one.first_column <= other.last_column && other.first_column <= one.last_column;

const shareRow = (one: Cells, other: Cells): boolean =>
  one.first_row <= other.last_row && other.first_row <= one.last_row;

export class RowChooser {
  /** `isTaken` says whether a frame becomes a table, and `sheets` has the choices so far. */
  constructor(
    readonly picture: SheetPicture,
    readonly isTaken: (table: Frame) => boolean,
    public sheets: SheetChoices[],
  ) {}

  list(spot: Spot): RowChoice[] {
    const table = this.#findTaken(spot);
    const role = table ? spot.mark!.role : "left_out";
    const isInner = !!table && role !== "header" && spot.row.row > this.#findHeaderRow(table);
    return ROW_CHOICES.filter((choice) => {
      // Either answer removes the mark of a doubtful record.
      if (choice === role) return role === "record" && !!spot.mark!.doubt;
      if (choice === "heading") return isInner && mayBeHeading(spot.row, table);
      return choice !== "new_table" || !table || (isInner && spot.row.row > table.first_row);
    });
  }

  choose(choice: RowChoice, spot: Spot): SheetChoices[] {
    const table = this.#findTaken(spot);
    const {row} = spot.row;
    if (!table) this.#chooseOutside(choice, spot);
    else if (choice === "header") this.#setHeader(table, row);
    else if (row > this.#findHeaderRow(table) || table.origin !== table.name)
      this.#mark(table, choice, choice === "heading" ? listHeadings(this.picture, spot) : [row]);
    else if (choice === "left_out") this.#leaveHeaderOut(table, row);
    else this.#makeRecord(spot, table);
    return this.sheets;
  }

  findColumnChoice(column: number): ColumnChoice | undefined {
    if (this.#findSides(column)) return "join";
    return this.#findDivisible(column) && "split";
  }

  chooseColumn(column: number): SheetChoices[] {
    const sides = this.#findSides(column);
    if (sides) {
      this.#extend(...sides);
      return this.sheets;
    }
    const table = this.#findDivisible(column)!;
    const range = writeRange({...table, first_column: column});
    const header_row = this.#findHeaderRow(table) || undefined;
    const left = writeRange({...table, last_column: column - 1});
    this.#change(table.name, () => ({header_row, range: left, columns: []}));
    this.#change(`${this.picture.tables[0].name}!${range}`, () => ({
      header_row,
      range,
      left_out: false,
    }));
    return this.sheets;
  }

  /** Returns the two frames that this column parts, or between which it begins the second. */
  #findSides(column: number): [Frame, Frame] | undefined {
    const {tables} = this.picture;
    for (const left of tables.filter((one) => this.isTaken(one) && one.last_column < column)) {
      const [right] = tables
        .filter((one) => one.first_column > left.last_column && shareRow(left, one))
        .sort((a, b) => a.first_column - b.first_column);
      if (right?.first_column >= column) return [left, right];
    }
    return undefined;
  }

  #findDivisible(column: number): Frame | undefined {
    const {tables} = this.picture;
    const isWhole = ({origin}: Frame): boolean =>
      tables.filter((one) => one.origin === origin).length === 1;
    return tables.find(
      (one) =>
        this.isTaken(one) && isWhole(one) && hasColumn(one, column) && hasColumn(one, column - 1),
    );
  }

  #findTaken({mark}: Spot): Frame | undefined {
    const table = mark && this.picture.tables[mark.table];
    return table && this.isTaken(table) ? table : undefined;
  }

  #findHeaderRow(table: Frame): number {
    const index = this.picture.tables.indexOf(table);
    const isHeader = (marks: Spot["row"]["marks"]): boolean =>
      marks.some((one) => one.table === index && one.role === "header");
    return this.picture.rows.findLast(({marks}) => isHeader(marks))?.row ?? 0;
  }

  /** Returns the cells of the frame around a spot, or else those of its row. */
  #findCells({row: {row, cells}, mark}: Spot): Cells {
    if (mark) return this.picture.tables[mark.table];
    const columns = {first_column: cells.findIndex(Boolean), last_column: cells.length - 1};
    return {...columns, first_row: row, last_row: row};
  }

  #findNeighbour(cells: Cells, side: "above" | "below"): Frame | undefined {
    const all = this.picture.tables
      .filter((one) => this.isTaken(one) && shareColumn(one, cells))
      .sort((a, b) => a.first_row - b.first_row);
    return side === "above"
      ? all.findLast((one) => one.last_row < cells.first_row)
      : all.find((one) => one.first_row > cells.last_row);
  }

  #change(name: string, change: (chosen: SheetChoices) => Partial<SheetChoices>): void {
    const chosen = this.sheets.find((one) => one.name === name) ?? {name, columns: []};
    this.sheets = [...this.sheets.filter((one) => one !== chosen), {...chosen, ...change(chosen)}];
  }

  #mark({origin}: Frame, choice: RowChoice, rows: number[]): void {
    this.#change(origin, (chosen) => ({
      keep_rows: toggleRows(chosen.keep_rows, rows, choice === "record"),
      omit_rows: toggleRows(chosen.omit_rows, rows, choice === "left_out"),
      headings: toggleRows(chosen.headings, rows, choice === "heading"),
      ...(choice !== "header" && {
        new_tables: toggleRows(chosen.new_tables, rows, choice === "new_table"),
      }),
    }));
  }

  #setHeader(table: Frame, row?: number): void {
    if (row) this.#mark(table, "header", [row]);
    this.#change(table.name, () => ({columns: [], header_row: row, no_header: !row}));
  }

  /** Names become public, so no other row takes its place until the user chooses one. */
  #leaveHeaderOut(table: Frame, row: number): void {
    this.#setHeader(table);
    this.#mark(table, "left_out", [row]);
  }

  /** Gives a table further cells, and forgets the choices of the frames that had them. */
  #extend({origin}: Frame, cells: Cells): void {
    const whole = surround(cells, ...this.picture.tables.filter((one) => one.origin === origin));
    const isSwallowed = (one: Frame): boolean =>
      one.origin !== origin && shareColumn(one, whole) && shareRow(one, whole);
    const swallowed = this.picture.tables.filter(isSwallowed).map(({name}) => name);
    this.sheets = this.sheets.filter(({name}) => !swallowed.includes(name));
    // The main table has the name of the sheet, and must keep some cells.
    const [main] = this.picture.tables;
    const name = swallowed.includes(main.name) ? main.name : origin;
    this.sheets = this.sheets.map((one) => (one.name === origin ? {...one, name} : one));
    this.#change(name, () => ({range: writeRange(whole), left_out: false}));
  }

  /** A record outside the records continues the table above it, or else has no header. */
  #makeRecord(spot: Spot, own?: Frame): void {
    const cells = this.#findCells(spot);
    const above = this.#findNeighbour(cells, "above");
    const table = above ?? own ?? this.#findNeighbour(cells, "below");
    if (!table) return this.#begin(spot, {no_header: true});
    if (!above) this.#setHeader(table);
    this.#mark(table, "record", [spot.row.row]);
    this.#extend(table, cells);
  }

  #begin(spot: Spot, chosen: Partial<SheetChoices>): void {
    const cells = this.#findCells(spot);
    const below = this.#findNeighbour(cells, "below");
    const last_row = below ? below.first_row - 1 : this.picture.rows.at(-1)!.row;
    const range = writeRange({...cells, last_row});
    const [main] = this.picture.tables;
    if (spot.mark)
      this.#change(this.picture.tables[spot.mark.table].name, () => ({...chosen, left_out: false}));
    else this.#change(`${main.name}!${range}`, () => ({...chosen, left_out: false, range}));
  }

  #chooseOutside(choice: RowChoice, spot: Spot): void {
    const cells = this.#findCells(spot);
    const below = this.#findNeighbour(cells, "below");
    const {row} = spot.row;
    if (choice === "left_out") return;
    if (choice === "record") return this.#makeRecord(spot);
    if (choice === "new_table") return this.#begin(spot, {});
    if (!below) return this.#begin(spot, {header_row: row});
    this.#setHeader(below, row);
    this.#extend(below, {...cells, first_row: row});
  }
}
