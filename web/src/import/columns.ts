// SPDX-License-Identifier: Apache-2.0
import {InputError} from "jotchain";
import type {Action, LedgerFunction} from "jotchain/types";
import {t} from "../texts";
import {
  findMisspellings, hasLineBreak, isErrorValue, mayHaveLostLetter, trimNonBreakingSpaces,
} from "./cells";
import type {Table} from "./csv";
import {type Field, addRequiredObjects, listFields} from "./field";
import type {Finding, Remark} from "./row";

function findBestField(name: string, fields: Field[]) {
  const ratings = fields.map((field) => field.rateColumn(name));
  const best = fields.filter((_, index) => ratings[index] === Math.max(1, ...ratings));
  return best.length === 1 ? best[0] : undefined;
}

/** Turns the cells of a row into the arguments of a function. */
export class Columns {
  #misspellings: ReturnType<typeof findMisspellings>[] = [];

  /** `matches` has the field of each column, or undefined if the column is left out. */
  private constructor(readonly target: LedgerFunction, private table: Table,
    readonly fields: Field[], readonly matches: (Field | undefined)[]) {}

  /** Matches the columns by their names.  Where that is ambiguous, the user must choose. */
  static match(target: LedgerFunction, table: Table) {
    const fields = listFields(target.params);
    const matches = table.header.map((name) => findBestField(name, fields))
      .map((field, _, all) => all.indexOf(field) === all.lastIndexOf(field) ? field : undefined);
    return new Columns(target, table, fields, matches);
  }

  /** Returns a copy in which only this column has the field. */
  assign(column: number, field?: Field) {
    const matches = this.matches.map((other) => other === field ? undefined : other);
    matches[column] = field;
    return new Columns(this.target, this.table, this.fields, matches);
  }

  read(cells: string[]): Finding {
    const row: Finding = {action: Object.create(null), status: "new"};
    row.fault = this.#findShapeFault(cells);
    for (const [column, field] of this.matches.entries()) {
      try {
        if (field) this.#readCell(row, field, column, trimNonBreakingSpaces(cells[column] ?? ""));
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        row.fault ??= {text: error.message, column};
      }
    }
    if (row.fault) row.status = "faulty";
    addRequiredObjects(this.target.params, row.action);
    row.action.action = this.target.name;
    return row;
  }

  #findShapeFault(cells: string[]): Remark | undefined {
    if (cells.length > this.matches.length) return {text: t.import.tooManyCells};
    // Two stray quotes join several rows into one cell, which could publish their private values.
    const column = cells.findIndex(hasLineBreak);
    if (column >= 0 && this.fields.some(({isPrivate}) => isPrivate))
      return {text: t.import.lineBreak, column};
  }

  #readCell(row: Finding, field: Field, column: number, cell: string) {
    if (!cell && !field.isRequired) return;
    if (isErrorValue(cell)) throw new InputError(t.import.errorValue(field.label));
    const mayBeErased = !cell && field.isPrivate && !field.acceptsEmptyCell;
    if (mayBeErased) row.faultIfChanged = {text: t.forms.missing(field.label), column};
    field.setIn(row.action, mayBeErased ? [] : field.parse(cell));
    this.#misspellings[column] ??=
      findMisspellings(this.table.rows.map(({cells}) => cells[column] ?? ""));
    const meant = this.#misspellings[column].get(cell);
    if (meant) row.warning = {text: t.import.misspelt(field.label, meant), column};
    if (mayHaveLostLetter(cell)) row.warning = {text: t.import.lostLetter(field.label), column};
  }

  /**
   * Copies the public values that have no column from the record, so that a correction keeps them.
   * An empty text stays too.  Returns whether it has copied any.
   */
  keepOtherValues(record: unknown, action: Action) {
    let hasCopied = false;
    for (const field of this.fields) {
      const value = field.getFrom(record) ?? field.getFrom(record, field.steps.length > 1 ? 1 : 0);
      const isKept = value === "" || (!field.isPrivate && !this.matches.includes(field));
      if (value === undefined || !isKept || field.getFrom(action) !== undefined) continue;
      field.setIn(action, value);
      hasCopied = true;
    }
    return hasCopied;
  }
}
